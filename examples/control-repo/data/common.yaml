---
# The role of machines without their own file in data/nodes.
role: role::machine

# The two keys about servers below make each machine its own datacenter, so that a single machine is enough
# for a test. For a datacenter with servers, replace them by the addresses of the servers (see README.md):
#   discovery::retry_join: [a.example.test, b.example.test, c.example.test]
discovery::datacenter: home
# The default is the host name, which has no domain on Debian, but `puppet node clean` uses certnames.
discovery::node_name: "%{trusted.certname}"
discovery::server: true
discovery::bootstrap_expect: 1

# With `discovery::tls: puppet`, a machine may change only its own node, and these policies grant more.
# Only servers act on this key.
discovery::policies:
  puppetserver:
    description: Hiera reads documents, and `puppet node clean` removes nodes
    certnames: puppet.example.test
    read_keys: puppet/
    operator: write
    write_nodes: ''
    # No other machine may pose as the Puppet server.
    reserve_services: [puppet, 'x-puppet*']
  alarms:
    description: Machines with profile::alarms share a lock; servers need no policy for it
    pp_roles: alarms
    sessions: own
    write_keys: discovery/watches/

profile::web::greeting: It works.
