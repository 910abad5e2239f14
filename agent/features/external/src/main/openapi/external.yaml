operations:
  GET /v1/agent/external:
    200: ExternalJson.RunnerJson
  GET /v1/external/services:
    description: Needs `node:read` and `service:read` on all names.
    uses: [consistency]
    200: list<ExternalJson.ServiceJson>
  GET /v1/external/runner/{node}:
    description: Only for the agent of the node, because the definitions may contain secrets.
    path: string; Name of the node.
    uses: [blocking, consistency]
    200: ExternalAssignments
    403: text/plain; The client is not an agent.
