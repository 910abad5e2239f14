// Uses a token with Consul's Go library, which reads CONSUL_HTTP_ADDR and CONSUL_HTTP_TOKEN and
// sends the header X-Consul-Token. AclTutorialTest compares the output.
package main

import (
	"fmt"
	"log"
	"strings"

	"github.com/hashicorp/consul/api"
)

func check(err error) {
	if err != nil {
		log.Panic(err)
	}
}

func denied(err error) bool {
	return err != nil && strings.Contains(err.Error(), "403 (Permission denied")
}

func main() {
	client, err := api.NewClient(api.DefaultConfig())
	check(err)
	kv := client.KV()
	_, err = kv.Put(&api.KVPair{Key: "apps/go/port", Value: []byte("80")}, nil)
	check(err)
	pairs, _, err := kv.List("apps/", nil)
	check(err)
	for _, pair := range pairs {
		fmt.Printf("%s = %s\n", pair.Key, pair.Value)
	}
	_, err = kv.Put(&api.KVPair{Key: "apps/secret"}, nil)
	fmt.Println("other key denied:", denied(err))

	check(client.Agent().ServiceRegister(&api.AgentServiceRegistration{Name: "go"}))
	var instances []*api.ServiceEntry
	for meta := (&api.QueryMeta{}); len(instances) == 0; {
		instances, meta, err = client.Health().Service("go", "", false, &api.QueryOptions{WaitIndex: meta.LastIndex})
		check(err)
	}
	fmt.Println("instance on", instances[0].Node.Node)
	err = client.Agent().ServiceRegister(&api.AgentServiceRegistration{Name: "other"})
	fmt.Println("other service denied:", denied(err))

	_, err = kv.Delete("apps/go/port", &api.WriteOptions{Token: "unknown"})
	fmt.Println("unknown token:", err != nil && strings.Contains(err.Error(), "403 (ACL not found"))
}
