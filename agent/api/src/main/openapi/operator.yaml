operations:
  GET /v1/operator/raft/configuration:
    200: OperatorJson.RaftJson
  DELETE /v1/operator/raft/peer:
    query:
      id: string; Id of the server.
      address: string; Its `IP:PORT`, instead of `id`.
    200: empty
  POST /v1/operator/raft/transfer-leader:
    uses: [transfer]
    200: LeaderTransfer
  PUT /v1/operator/raft/transfer-leader:
    uses: [transfer]
    200: LeaderTransfer
  GET /v1/operator/autopilot/configuration:
    200: OperatorJson.AutopilotJson
  PUT /v1/operator/autopilot/configuration:
    query:
      cas: unsigned; Writes only if the settings have this `ModifyIndex`.
    body: AutopilotRequest; Absent members keep their values.
    200: boolean; Whether the settings were written.
  GET /v1/operator/autopilot/health:
    200: OperatorJson.ClusterHealthJson; All servers are healthy.
    429: text/plain; A server is unhealthy. The text is the same JSON.
  GET /v1/operator/autopilot/state:
    200: OperatorJson.AutopilotStateJson
  GET /v1/operator/usage:
    uses: [blocking, indexed, consistency, leader]
    query:
      global: present; Also asks all other datacenters.
    200: OperatorJson.UsageJson
  GET /v1/operator/datacenters:
    200: list<OperatorJson.DatacenterJson>
  DELETE /v1/operator/datacenters/{name}:
    path: string; Name of a datacenter that the configuration does not declare.
    200: OperatorJson.RemovalJson
  GET /v1/operator/keyring:
    uses: [keyring]
    query:
      local-only: boolean; No effect, because each datacenter has its own keys.
    200: list<OperatorJson.KeyringJson>
  POST /v1/operator/keyring:
    uses: [keyring]
    body: KeyringRequest
    200: empty
  PUT /v1/operator/keyring:
    uses: [keyring]
    query:
      force: boolean; Changes the key even if not all members have it.
    body: KeyringRequest
    200: empty
  DELETE /v1/operator/keyring:
    uses: [keyring]
    body: KeyringRequest
    200: empty
  GET /v1/operator/keyring/rotation:
    200: OperatorJson.RotationJson
    400: text/plain; The servers do not manage the key.
  PUT /v1/operator/keyring/rotation:
    200: OperatorJson.RotationJson
    409: text/plain; Another rotation is in progress.

groups:
  transfer:
    query:
      id: string; Id of the next leader. By default, the leader chooses one.
  keyring:
    query:
      relay-factor: unsigned; Members also send their answer through so many others, up to 5.

schemas:
  LeaderTransfer:
    Success!: boolean
  KeyringRequest:
    Key!: base64; A key from `discovery keygen`.
  AutopilotRequest:
    CleanupDeadServers: boolean
    LastContactThreshold: duration
    MaxTrailingLogs: integer
    MinQuorum: integer
    ServerStabilizationTime: duration
