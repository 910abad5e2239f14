operations:
  GET /v1/health/node/{node}:
    path: string; Name of the node.
    200: list<CatalogJson.CheckJson>
  GET /v1/health/checks/{service}:
    path: string; Name of the service.
    uses: [near, nodes]
    200: list<CatalogJson.CheckJson>
  GET /v1/health/state/{state}:
    path: enum<any passing warning critical>; Status of the checks.
    uses: [near, nodes]
    200: list<CatalogJson.CheckJson>
  GET /v1/health/service/{service}:
    path: string; Name of the service.
    uses: [near, nodes, tags]
    query:
      passing: boolean; Only instances whose checks pass, unless `protect_threshold` applies.
      include-absent: boolean; Also declared instances whose machines are shut down, each with one critical check. Not with `passing` or `in-dns`.
      in-dns: boolean; Only the instances that the agent's DNS answers. Has priority over `passing`.
      brief: boolean; Only names, addresses, ports and tags. Refused with status 503 while agents register with new or rebuilt servers.
    200: list<CatalogJson.HealthJson> or list<CatalogJson.BriefHealthJson>; The second form with `brief`.
    404: text/plain; With `brief`, the service has no instance, not even an absent one. The text suggests similar names.
  GET /v1/health/connect/{service}:
    path: string; Name of the service.
    200: list<CatalogJson.HealthJson>
  GET /v1/health/ingress/{service}:
    path: string; Name of the service.
    200: list<CatalogJson.HealthJson>
