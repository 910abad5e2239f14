operations:
  GET /v1/sd/prometheus:
    uses: [inventory, nodes, tags]
    200: list<PrometheusTargetGroup>
  GET /v1/sd/instances:
    uses: [inventory, nodes, tags]
    200: list<inventory.Member>

groups:
  inventory:
    query:
      service: list<string>; Only the services with these names.

schemas:
  PrometheusTargetGroup:
    targets!: list<string>; Address and port of one instance.
    labels!: map<string>
