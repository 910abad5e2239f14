operations:
  PUT /v1/session/create:
    optional-body: SessionRequest
    200: KvJson.Created
  PUT /v1/session/destroy/{id}:
    path: string; Id of the session.
    200: boolean; True, also if it did not exist.
  PUT /v1/session/renew/{id}:
    path: string; Id of the session.
    200: list<KvJson.SessionJson>
    404: text/plain; The session has ended.
  GET /v1/session/info/{id}:
    path: string; Id of the session.
    200: list<KvJson.SessionJson>; One session, or none.
  GET /v1/session/node/{node}:
    path: string; Name of the node.
    200: list<KvJson.SessionJson>
  GET /v1/session/list:
    200: list<KvJson.SessionJson>

schemas:
  SessionRequest:
    Name: string
    Node: string; By default, the node of the agent.
    Datacenter: string
    TTL: duration; Without a renewal, the session ends after twice this time.
    LockDelay: duration or integer; The default is 15s. A number below 1000 is in seconds, a larger one in nanoseconds.
    Behavior: enum<release delete>; What happens to its keys at its end. The default is `release`.
    NodeChecks: list<string>; Checks whose failure ends it. The default is `serfHealth`.
    ServiceChecks: list<SessionCheckRequest>
    Checks: list<string>; The older form of both lists.
  SessionCheckRequest:
    ID!: string; Id of the check.
