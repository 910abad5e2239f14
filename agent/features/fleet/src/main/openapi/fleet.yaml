operations:
  GET /v1/fleet/puppet:
    description: Versions are shown only to a client that may read the machine's /v1/agent/puppet.
    uses: [consistency]
    query:
      node: string; Only this machine.
      service: string; Only the machines with this service.
    200: fleet.FleetJson.Versions
  GET /v1/fleet/consumers/{service}:
    path: string; Name of the service.
    uses: [consistency]
    query:
      service-dc: string; The datacenter of the service. With it, only the answering datacenter lists its machines.
    200: fleet.FleetJson.ServiceConsumers
  GET /v1/fleet/lookups/{node}:
    description: Lists only the services that the client may read.
    path: string; Name of the machine.
    uses: [consistency]
    200: LookupsJson
