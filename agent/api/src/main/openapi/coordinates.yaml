operations:
  GET /v1/coordinate/nodes:
    description: A blocking query always waits for its whole time.
    uses: [blocking, indexed, segment]
    200: list<AgentJson.NodeCoordinateJson>
  GET /v1/coordinate/node/{node}:
    description: A blocking query always waits for its whole time.
    path: string; Name of the node.
    uses: [blocking, indexed, segment]
    200: list<AgentJson.NodeCoordinateJson>
    404: empty; The node has no coordinate.
  PUT /v1/coordinate/update:
    body: CoordinateRequest
    200: empty
  GET /v1/coordinate/datacenters:
    200: list<CoordinateEndpoints.Area>; Only the datacenter of the agent.

groups:
  segment:
    query:
      segment: string; All nodes are in the segment with the empty name.

schemas:
  CoordinateRequest:
    Node!: string
    Datacenter: string
    Coord!: AgentJson.CoordinateJson; Its vector has 8 numbers.
