operations:
  GET /v1/agent/rolling:
    200: list<RollingJson.LocalTurnJson>
  PUT /v1/agent/rolling/begin:
    uses: [decision]
    query:
      service: list<string>; Ids of the instances to restart.
      reboot: boolean; The whole machine, instead of `service`.
      grace!: duration; Time between the drain and the restart, up to 24h.
      timeout!: duration; Limit for the restart, and again for the checks, up to 24h.
    200: RollingJson.LocalTurnJson
    409: text/plain; Why the machine cannot take this turn.
  PUT /v1/agent/rolling/turn/{id}:
    path: string; Id of the turn.
    query:
      step!: enum<await force start postpone succeed fail>; Waits for the next phase, goes on without the servers, or reports what the client does.
      phase: string; With `await`, the phase that the client has seen.
      wait: duration; With `await`, the longest time to block.
    200: RollingJson.LocalTurnJson
  GET /v1/rolling/status:
    description: Needs `node:read` and `service:read` on all names.
    uses: [consistency]
    200: RollingJson.StatusJson
  GET /v1/rolling/node/{node}:
    path: string; Name of the node.
    uses: [blocking, consistency]
    query:
      explain: present; Adds why each turn waits.
    200: RollingJson.NodeJson
  PUT /v1/rolling/pause:
    uses: [rollout, decision]
    200: boolean
  PUT /v1/rolling/resume:
    uses: [rollout, decision]
    200: boolean
  PUT /v1/rolling/release/{node}:
    path: string; Name of the node.
    uses: [rollout, decision]
    200: boolean

groups:
  rollout:
    query:
      service: string; Name of the service. By default, all services.
