operations:
  GET /v1/agent/self:
    200: AgentJson.SelfJson
  GET /v1/agent/version:
    200: AgentVersion
  GET /v1/agent/openapi:
    200: object; This document.
  GET /v1/agent/definitions:
    200: AgentJson.DefinitionsJson
  GET /v1/agent/host:
    200: HostInfo.Report
  GET /v1/agent/members:
    query:
      wan: present; Lists the servers of all datacenters instead. Empty on a client agent.
    200: list<AgentJson.MemberJson>
  PUT /v1/agent/reload:
    query:
      restarting: present; A restart follows, so changed tokens are left to it.
    200: empty or text/plain; The text names changes that need a restart.
    500: text/plain; The files that were refused. All others are in effect.
  PUT /v1/agent/leave:
    query:
      force: boolean; Leaves even if the remaining servers would have no majority.
    200: empty
  GET /v1/agent/restart:
    200: empty; An agent could start.
  PUT /v1/agent/restart:
    description: Refused if a service manager runs the agent.
    200: empty
  GET /v1/agent/cluster:
    uses: [visibility]
    200: ClusterSummaryEndpoint.Summary
  GET /v1/agent/metrics:
    query:
      format: enum<prometheus>; Answers in the text format of Prometheus.
    200: AgentMetricsEndpoint.Report or text/plain
  GET /v1/agent/monitor:
    query:
      loglevel: enum<trace debug info warn err error>; The lowest level. The default is `info`.
      logjson: boolean; Writes each line as JSON.
    200: text/plain; Lines of the log, until the client disconnects.
  GET /v1/agent/threads:
    200: text/plain; Name, state and stack of each thread.
  PUT /v1/agent/token/{kind}:
    path: enum<default agent dns agent_recovery>; What the agent uses the token for.
    body: AgentTokenRequest
    200: empty
  PUT /v1/agent/join/{address}:
    path: string; A member, as `HOST` or `HOST:PORT`.
    query:
      wan: boolean; The address is a server of another datacenter. Also needs `operator:write`.
    200: empty
  PUT /v1/agent/force-leave/{node}:
    path: string; Name of the node.
    query:
      prune: boolean; Also removes it from the member list and the catalog.
    200: empty
  GET /v1/agent/puppet:
    query:
      node: string; The node whose agent answers.
    200: AgentJson.PuppetRunJson
    404: text/plain; No run is known.
  GET /v1/agent/services:
    200: map<CatalogJson.LocalServiceJson>; The instances by id.
  GET /v1/agent/service/{id}:
    path: string; Id of the instance.
    query:
      hash: string; Blocks until the `ContentHash` differs from this one.
      wait: duration; Longest time to block.
    headers:
      X-Consul-Contenthash!: string; The hash for the next blocking query.
    200: CatalogJson.LocalServiceJson
    404: text/plain; No such instance.
  GET /v1/agent/health/service/id/{id}:
    path: string; Id of the instance.
    uses: [local-health]
    200: AgentServiceEndpoints.Health or text/plain; Passing.
    404: AgentServiceEndpoints.Health or text/plain; No such instance.
    429: AgentServiceEndpoints.Health or text/plain; Warning.
    503: AgentServiceEndpoints.Health or text/plain; Critical, in maintenance or drained.
  GET /v1/agent/health/service/name/{service}:
    path: string; Name of the service.
    uses: [local-health]
    200: list<AgentServiceEndpoints.Health> or text/plain; All instances pass.
    404: list<AgentServiceEndpoints.Health> or text/plain; No such service.
    429: list<AgentServiceEndpoints.Health> or text/plain; The worst status is warning.
    503: list<AgentServiceEndpoints.Health> or text/plain; An instance is critical, in maintenance or drained.
  PUT /v1/agent/service/register:
    query:
      replace-existing-checks: boolean; Removes the checks of the instance that the body lacks.
    body: ServiceDefinition
    200: empty
  PUT /v1/agent/service/deregister/{id}:
    path: string; Id of the instance.
    200: empty; Removed, or it did not exist.
  GET /v1/agent/checks:
    200: map<CatalogJson.CheckJson>; The checks by id.
  GET /v1/agent/check/{id}/history:
    description: Needs `node:read` and `service:read` on all names.
    path: string; Id of the check.
    query:
      node: string; The node whose agent answers.
      changes: boolean; After the last 50 results, adds up to 20 earlier ones that have changed the status.
    200: list<AgentJson.CheckResultJson>; The newest result is first.
    404: text/plain; No such check.
  PUT /v1/agent/check/register:
    body: CheckDefinition; Needs `Name` or `ID`.
    200: empty
  PUT /v1/agent/check/deregister/{id}:
    path: string; Id of the check.
    200: empty; Removed, or it did not exist.
  PUT /v1/agent/check/pass/{id}:
    path: string; Id of the check.
    uses: [ttl]
    200: empty
  PUT /v1/agent/check/warn/{id}:
    path: string; Id of the check.
    uses: [ttl]
    200: empty
  PUT /v1/agent/check/fail/{id}:
    path: string; Id of the check.
    uses: [ttl]
    200: empty
  PUT /v1/agent/check/update/{id}:
    path: string; Id of the check.
    body: CheckUpdateRequest
    200: empty
  GET /v1/agent/interventions:
    200: list<AgentJson.InterventionJson>
  PUT /v1/agent/maintenance:
    uses: [intervention, decision]
    200: empty
  PUT /v1/agent/service/maintenance/{id}:
    path: string; Id of the instance.
    uses: [intervention, decision]
    200: empty
  PUT /v1/agent/service/weight/{id}:
    path: string; Id of the instance.
    uses: [intervention, weight, decision]
    200: empty
  GET /v1/agent/why/{name}:
    description: Needs `node:read` and `service:read` on all names.
    path: string; Name of a service, or a DNS name of a service or prepared query.
    query:
      node: string; Only the instances on this node.
      tag: string; The tag that a client asks for.
      dc: string; The datacenter of the service.
      relay: present; The agent of `node` answers.
      secrets: present; Root and the agent's user get the whole command or request of this machine's checks.
    200: ExplanationJson

groups:
  ttl:
    query:
      note: string; The output of the check.
  local-health:
    query:
      format: enum<text>; Answers only the status, as text.
    headers:
      X-Consul-Reason!: string; The status as a word.

schemas:
  AgentVersion:
    HumanVersion!: string
    SHA!: string
    BuildDate!: string; Always empty.
    FIPS!: string; Always empty.
  AgentTokenRequest:
    Token: string; The secret. An empty one removes the token.
  CheckUpdateRequest:
    Status!: enum<passing warning critical>
    Output: string
