operations:
  GET /v1/operator/probe:
    query:
      node: string; The node to probe. By default, that of the agent.
      local: present; Only the server that answers probes it.
    200: list<ProbeJson>
