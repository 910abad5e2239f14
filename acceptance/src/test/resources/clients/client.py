"""Uses a token with python-consul, which sends the parameter ?token=. AclTutorialTest compares the output."""
import os

import consul


def denied(words, request):
    try:
        request()
    except consul.ACLPermissionDenied as error:
        return str(words in str(error)).lower()
    return "false"


client = consul.Consul(token=os.environ["CONSUL_HTTP_TOKEN"])
assert client.kv.put("apps/python/port", "80")
for pair in client.kv.get("apps/", recurse=True)[1]:
    print(pair["Key"], "=", pair["Value"].decode())
print("other key denied:", denied("Permission denied", lambda: client.kv.put("apps/secret", "")))

assert client.agent.service.register("python")
index, instances = None, []
while not instances:
    index, instances = client.health.service("python", index=index)
print("instance on", instances[0]["Node"]["Node"])
print("other service denied:", denied("Permission denied", lambda: client.agent.service.register("other")))

print("unknown token:", denied("ACL not found", lambda: client.kv.get("apps/python/port", token="unknown")))
