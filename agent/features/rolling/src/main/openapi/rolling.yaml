operations:
  GET /v1/agent/rolling:
    200: list<RollingJson.LocalTurnJson>
  PUT /v1/agent/rolling/begin:
    uses: [decision, times]
    query:
      service: list<string>; Ids of the instances to restart.
      reboot: boolean; The whole machine, instead of `service`.
    200: RollingJson.LocalTurnJson
    409: text/plain; Why the machine cannot take this turn.
  PUT /v1/agent/rolling/change:
    uses: [decision, times]
    query:
      service!: list<string>; Ids of the instances, before and after the run.
      run-age!: duration; How long ago the run began.
      catalog-age!: duration; How long ago the run's catalog was requested.
      keeps: boolean; The run removes no instance.
    200: RollingJson.LocalTurnJson
    409: text/plain; Why the machine cannot take this turn.
  GET /v1/agent/rolling/connect:
    description: Needs `node:read` and `service:read` on all names.
    query:
      of!: string; Name of the instance's node.
      id!: string; Id of the instance.
    200: RollingJson.ConnectionJson
    404: text/plain; The instance is not in a turn.
  PUT /v1/agent/rolling/withdraw:
    uses: [decision]
    query:
      service!: list<string>; Ids of the instances whose pending turns by that author end.
    200: boolean
  PUT /v1/agent/rolling/turn/{id}:
    path: string; Id of the turn.
    query:
      step!: enum<await force drain start postpone succeed fail report>; Waits for the next phase, goes on without the servers, asks for a drain, or reports what the client does.
      phase: string; With `await`, the phase that the client has seen.
      wait: duration; With `await`, the longest time to block.
    optional-body: RollingJson.ReportJson; With `report`, the end of a Puppet run.
    200: RollingJson.LocalTurnJson
  GET /v1/rolling/status:
    description: Needs `node:read` and `service:read` on all names.
    uses: [consistency]
    200: RollingJson.StatusJson
  GET /v1/rolling/node/{node}:
    path: string; Name of the node.
    uses: [blocking, consistency]
    query:
      explain: present; Adds why each turn waits, and the names of its services.
      reboot: present; Adds why a reboot would have to wait, as the obstacle `reboot`.
      targets: present; Adds the addresses of the instances in a turn, and the machines that try them.
    200: RollingJson.NodeJson
  PUT /v1/rolling/permit/{node}:
    path: string; Name of the node.
    query:
      turn: string; Id of its pending or failed turn.
      early: present; The run may begin while another turn still has the slot.
    200: RunPermits.Answer
  DELETE /v1/rolling/permit/{node}:
    path: string; Name of the node.
    200: boolean
  PUT /v1/rolling/pause:
    uses: [rollout, decision]
    200: boolean
  PUT /v1/rolling/resume:
    uses: [rollout, decision]
    200: boolean
  PUT /v1/rolling/accept:
    uses: [decision]
    query:
      service!: string; Name of the service.
    200: boolean
  PUT /v1/rolling/allow:
    uses: [rollout, decision]
    query:
      for!: duration; How long, up to 24h.
    200: boolean
  PUT /v1/rolling/release/{node}:
    path: string; Name of the node.
    uses: [rollout, decision]
    200: boolean

groups:
  times:
    query:
      grace!: duration; Time between the drain and the restart, up to 24h.
      timeout!: duration; Limit for a restart, and again for the checks to pass, up to 24h.
      min-healthy: duration; How long the instances must then stay healthy with traffic. By default, not at all.
      first-min-healthy: duration; The same for the first machine of a rollout. By default, `min-healthy`.
  rollout:
    query:
      service: string; Name of the service. By default, all services.
