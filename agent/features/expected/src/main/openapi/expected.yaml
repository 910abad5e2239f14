operations:
  GET /v1/expected/absent:
    query:
      service: string; Name of the service. By default, all services.
    200: expected.AbsenceJson.Listing
  PUT /v1/expected/retire/{node}:
    description: Its instances are no longer expected. A failed machine is also removed from the catalog and from the members.
    path: string; Name of the node.
    query:
      author: string; Who retires it. By default, the client.
    200: boolean
    404: text/plain; The machine is neither registered nor absent.
    409: text/plain; Its agent is running, or it has no agent.
