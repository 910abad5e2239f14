operations:
  GET /ui/{file}:
    path: string; A file of the page, which begins at `index.html`.
    200: text/html or text/javascript or text/css or image/svg+xml
    304: empty; The file has the `ETag` in `If-None-Match`.
    404: text/plain; No such file, or the page is off.
  GET /v1/agent/caller:
    query:
      key: string; Asks about this key instead of any.
      node: string; Asks about this node instead of any.
      service: string; Asks about this service instead of any.
    200: CallerEndpoint.CallerJson
  GET /v1/overview:
    200: OverviewJson.Overview
  GET /v1/overview/services:
    uses: [overview]
    query:
      only: enum<failing maintenance unchecked single>; `unchecked` have an instance without a check, `single` one instance.
    200: OverviewEndpoints.Services
  GET /v1/overview/nodes:
    uses: [overview]
    query:
      only: enum<failing maintenance unchecked empty>; `unchecked` have an instance without a check, `empty` no instance.
    200: OverviewEndpoints.Nodes
  GET /v1/overview/instances:
    query:
      node: string; Only those on this machine. This or `service` is required.
      service: string; Only those of this service.
    200: list<InstanceHealthJson>
  GET /v1/operator/activity:
    200: OverviewEndpoints.Activity
  PUT /v1/operator/maintenance/{node}:
    path: string; Name of the node.
    uses: [intervention, decision]
    query:
      service: string; Id of the instance. By default, the whole node.
    200: empty
    404: text/plain; No such node or instance.
  PUT /v1/operator/weight/{node}:
    path: string; Name of the node.
    uses: [intervention, weight, decision]
    query:
      service!: string; Id of the instance.
    200: empty
    404: text/plain; No such node or instance.
  GET /v1/audit/key/{key}:
    path: string; The key. Its slashes may be percent-encoded.
    200: LastKeyChange.Write
    404: text/plain; No such key, or no audit log has the write.

groups:
  overview:
    query:
      search: string; A part of a name, of a service's tag or of a node's address.
      limit: unsigned; At most so many entries; unhealthy ones are first.
