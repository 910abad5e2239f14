operations:
  PUT /v1/acl/bootstrap:
    optional-body: BootstrapRequest
    200: AclJson.TokenJson
    403: text/plain; The first token was created before, or the client is not privileged.
  GET /v1/acl/replication:
    200: AclReads.Replication
  GET /v1/acl/tokens:
    uses: [grants]
    200: list<AclJson.TokenJson>
  PUT /v1/acl/token:
    optional-body: TokenRequest
    200: AclJson.TokenJson; The token with its secret, which the servers do not keep.
  GET /v1/acl/token/self:
    uses: [blocking, indexed, consistency, leader]
    200: AclJson.TokenJson
  GET /v1/acl/token/{accessor}:
    path: string; The `AccessorID` of the token.
    query:
      expanded: present; Adds the content of its policies and roles.
    200: AclJson.TokenJson
    403: text/plain; No such token, or no permission.
  PUT /v1/acl/token/{accessor}:
    summary: Replaces the description and permissions of a token.
    path: string; The `AccessorID` of the token.
    body: TokenRequest
    200: AclJson.TokenJson
  PUT /v1/acl/token/{accessor}/clone:
    summary: Creates a token with the permissions of another.
    path: string; The `AccessorID` of the token.
    optional-body: TokenRequest; Only `Description` has an effect.
    200: AclJson.TokenJson
  DELETE /v1/acl/token/{accessor}:
    path: string; The `AccessorID` of the token.
    200: boolean
  GET /v1/acl/policies:
    200: list<AclJson.PolicyJson>
  PUT /v1/acl/policy:
    body: PolicyRequest
    200: AclJson.PolicyJson
  GET /v1/acl/policy/{id}:
    path: string; Id of the policy.
    200: AclJson.PolicyJson
    403: text/plain; No such policy, or no permission.
  GET /v1/acl/policy/name/{name}:
    path: string; Name of the policy.
    200: AclJson.PolicyJson
    403: text/plain; No such policy, or no permission.
  PUT /v1/acl/policy/{id}:
    path: string; Id of the policy.
    body: PolicyRequest
    200: AclJson.PolicyJson
  DELETE /v1/acl/policy/{id}:
    path: string; Id of the policy.
    200: boolean
  GET /v1/acl/roles:
    uses: [grants]
    200: list<AclJson.RoleJson>
  PUT /v1/acl/role:
    body: RoleRequest
    200: AclJson.RoleJson
  GET /v1/acl/role/{id}:
    path: string; Id of the role.
    200: AclJson.RoleJson
    404: empty; No such role.
  GET /v1/acl/role/name/{name}:
    path: string; Name of the role.
    200: AclJson.RoleJson
    404: empty; No such role.
  PUT /v1/acl/role/{id}:
    path: string; Id of the role.
    body: RoleRequest
    200: AclJson.RoleJson
  DELETE /v1/acl/role/{id}:
    path: string; Id of the role.
    200: boolean
  GET /v1/acl/templated-policies:
    200: map<AclJson.TemplateJson>; The templates by name.
  GET /v1/acl/templated-policy/name/{name}:
    path: string; Name of the template, such as `builtin/service`.
    200: AclJson.TemplateJson
  POST /v1/acl/templated-policy/preview/{name}:
    path: string; Name of the template, such as `builtin/service`.
    optional-body: TemplateVariables
    200: AclJson.PolicyJson
  GET /v1/acl/auth-methods:
    200: list<object>
  GET /v1/acl/binding-rules:
    200: list<object>

groups:
  grants:
    query:
      policy: string; Only those with the policy of this id.
      role: string; Only tokens with the role of this id.
      servicename: string; Only those with the identity of this service.
      authmethod: string; Matches nothing, because there are no auth methods.

schemas:
  BootstrapRequest:
    BootstrapSecret: string; A UUID. By default, a random one.
  TokenRequest:
    AccessorID: string; A UUID. By default, a random one.
    SecretID: string; A UUID. By default, a random one.
    Description: string
    Policies: list<LinkRequest>
    Roles: list<LinkRequest>
    ServiceIdentities: list<AclJson.ServiceIdentity>
    NodeIdentities: list<AclJson.NodeIdentity>
    TemplatedPolicies: list<AclJson.TemplatedPolicy>
    Local: boolean
    ExpirationTTL: duration or integer; Lifetime of a new token. A number is in nanoseconds.
    ExpirationTime: string; A time in RFC 3339, instead of `ExpirationTTL`.
  PolicyRequest:
    Name!: string
    Description: string
    Rules: string; The rules in HCL or JSON.
    Datacenters: list<string>
  RoleRequest:
    Name!: string
    Description: string
    Policies: list<LinkRequest>
    ServiceIdentities: list<AclJson.ServiceIdentity>
    NodeIdentities: list<AclJson.NodeIdentity>
    TemplatedPolicies: list<AclJson.TemplatedPolicy>
  LinkRequest:
    ID: string
    Name: string; Instead of `ID`.
  TemplateVariables:
    Name: string
