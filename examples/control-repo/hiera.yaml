---
version: 5

defaults:
  datadir: data
  data_hash: yaml_data

hierarchy:
  - name: this machine
    path: "nodes/%{trusted.certname}.yaml"

  # Documents in the key/value store of discovery, one for each machine and one for all, and the endpoints
  # of every service, such as `discovery::host_ports::app`, read from the agent on the Puppet server.
  # Catalogs wait while that agent restarts. If it stays down, for instance before its first run, the level
  # is empty. If catalogs are wrong without this data, set `on_error` to `stale` once it runs. With `fail`, Puppet
  # could not repair that agent. For the same reason, keep roles and the parameters of discovery in files.
  - name: discovery
    lookup_key: discovery_hiera
    uris:
      - "kv:puppet/nodes/%{trusted.certname}"
      - "kv:puppet/common"
    options:
      on_error: default

  - name: all machines
    path: common.yaml
