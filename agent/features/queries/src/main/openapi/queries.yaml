operations:
  GET /v1/query:
    200: list<QueryJson>
  POST /v1/query:
    body: QueryRequest
    200: KvJson.Created
  GET /v1/query/{id}:
    path: string; Id of the query.
    200: list<QueryJson>; A list with one query.
    404: text/plain; No such query.
  PUT /v1/query/{id}:
    path: string; Id of the query.
    query:
      create: boolean; Creates it if it does not exist. Needs `query:write` on all names.
    body: QueryRequest
    200: empty
  DELETE /v1/query/{id}:
    path: string; Id of the query.
    200: empty
  GET /v1/query/{query}/execute:
    description: Does not block; the index is always 1.
    path: string; Id or name of the query, or a name that a template matches.
    uses: [consistency, indexed, leader, near]
    query:
      limit: integer; At most so many instances.
      connect: boolean; Selects nothing, because there is no service mesh.
    200: QueryExecution.Executed
    404: text/plain; No such query.
  GET /v1/query/{query}/explain:
    description: Does not block; the index is always 1.
    path: string; Id or name of the query, or a name that a template matches.
    uses: [consistency, indexed, leader]
    200: QueryExecution.Explained
    404: text/plain; No such query.

schemas:
  QueryRequest:
    Name: string; Required without a session or template.
    Session: string; The query ends with the session of this id.
    Token: string; Secret of the token with whose permissions it runs.
    Template: QueryTemplateRequest
    Service!: QuerySelectionRequest
    DNS: QueryJson.Dns
  QueryTemplateRequest:
    Type!: enum<name_prefix_match>
    Regexp: string; In the syntax of RE2; its groups are `${match(N)}`.
    RemoveEmptyTags: boolean
  QuerySelectionRequest:
    Service!: string
    Tags: list<string>; Required tags, and excluded ones after `!`.
    OnlyPassing: boolean; Also leaves out instances with a warning.
    IgnoreCheckIDs: list<string>
    Near: string; Sorts by round-trip time from a node, `_agent` or `_ip`.
    NodeMeta: map<string>
    ServiceMeta: map<string>
    Failover: QueryFailoverRequest
  QueryFailoverRequest:
    NearestN: integer; Tries so many of the nearest datacenters.
    Datacenters: list<string>; Then tries these.
    Targets: list<QueryJson.Target>; Instead of `NearestN` and `Datacenters`.
    Merge: boolean; Answers the instances of all these datacenters together.
