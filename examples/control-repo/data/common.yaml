---
# The role of machines without their own file in data/nodes.
role: role::machine

# The two keys about servers below make each machine its own datacenter, so that a single machine is enough
# for a test. For a datacenter with servers, replace them by the certnames of the servers (see README.md):
#   discovery::servers: [a.example.test, b.example.test, c.example.test]
discovery::datacenter: home
# The default is the host name, which has no domain on Debian, but `puppet node clean` uses certnames.
discovery::node_name: "%{trusted.certname}"
discovery::server: true
discovery::bootstrap_expect: 1

# A client agent may change only its own node, and these policies grant more. The Puppet server may do
# everything without one. Only servers act on this key.
discovery::policies:
  puppetserver:
    description: No other machine may register the service of the Puppet server
    certnames: puppet.example.test
    reserve_services: puppet
  alarms:
    description: Machines with profile::alarms share a lock; servers need no policy for it
    pp_roles: alarms
    sessions: own
    write_keys: discovery/watches/

profile::web::greeting: It works.
