operations:
  GET /v1/catalog/datacenters:
    200: list<string>
  GET /v1/catalog/nodes:
    uses: [near, nodes]
    200: list<CatalogJson.NodeJson>
  GET /v1/catalog/services:
    uses: [nodes]
    200: map<list<string>>; The tags by service.
  GET /v1/catalog/service/{service}:
    path: string; Name of the service.
    uses: [near, nodes, tags]
    200: list<CatalogJson.InstanceJson>
  GET /v1/catalog/node/{node}:
    path: string; Name or id of the node.
    200: CatalogJson.NodeServicesJson or null; Null if there is no such node.
  GET /v1/catalog/node-services/{node}:
    path: string; Name or id of the node.
    200: CatalogJson.NodeServiceListJson
  PUT /v1/catalog/register:
    description: For nodes without an agent. An agent overwrites the entries of its own node.
    body: RegisterRequest
    200: boolean
  PUT /v1/catalog/deregister:
    body: DeregisterRequest; Removes the service, else the check, else the whole node.
    200: boolean
  GET /v1/catalog/connect/{service}:
    path: string; Name of the service.
    200: list<CatalogJson.InstanceJson>
  GET /v1/catalog/gateway-services/{gateway}:
    path: string; Name of the gateway.
    200: list<object>

schemas:
  RegisterRequest:
    Node!: string
    ID: string; A UUID of the node.
    Address: string; Required without `SkipNodeUpdate`.
    Datacenter: string
    TaggedAddresses: map<string>
    NodeMeta: map<string>
    SkipNodeUpdate: boolean; Leaves an existing node as it is.
    Service: ServiceRequest
    Check: CheckRequest
    Checks: list<CheckRequest>
  ServiceRequest:
    Service: string; The name; required for a write.
    ID: string; By default, the name.
    Tags: list<string>
    Address: string
    Port: integer
    TaggedAddresses: map<ServiceAddress>
    Meta: map<string>
    Weights: Weights
    EnableTagOverride: boolean
    ModifyIndex: unsigned; For `cas` and `delete-cas` in a transaction.
  CheckRequest:
    Node: string; Required in a transaction.
    CheckID: string; By default, the name.
    Name: string
    Status: enum<passing warning critical>; The default is `critical`.
    Notes: string
    Output: string
    ServiceID: string
    Type: string; By default, that of the definition.
    Definition: object; What a monitor runs, such as `HTTP` or `TCP` with `Interval`.
    ModifyIndex: unsigned; For `cas` and `delete-cas` in a transaction.
  DeregisterRequest:
    Node!: string
    Datacenter: string
    ServiceID: string
    CheckID: string
