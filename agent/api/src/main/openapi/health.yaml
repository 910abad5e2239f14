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
      include-absent: boolean; Also declared instances whose machines are shut down, each with one critical check. Not with `passing`.
    200: list<CatalogJson.HealthJson>
  GET /v1/health/connect/{service}:
    path: string; Name of the service.
    200: list<CatalogJson.HealthJson>
  GET /v1/health/ingress/{service}:
    path: string; Name of the service.
    200: list<CatalogJson.HealthJson>
