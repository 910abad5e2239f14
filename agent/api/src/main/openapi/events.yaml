operations:
  PUT /v1/event/fire/{name}:
    path: string; Name of the event.
    query:
      node: string; Only for nodes that match this regular expression.
      service: string; Only for nodes with a service that matches this regular expression.
      tag: string; With `service`, a regular expression for one of its tags.
    optional-body: application/octet-stream; The payload.
    200: AgentJson.EventJson
  GET /v1/event/list:
    description: The index identifies the newest event and does not rise. A query blocks while it is the same.
    uses: [blocking, indexed]
    query:
      name: string; Only events with this name.
    200: list<AgentJson.EventJson>
