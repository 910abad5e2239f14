operations:
  GET /v1/notify/status:
    description: Needs `node:read` and `service:read` on all names.
    query:
      name: string; Only the incidents and silences of this service or machine.
    200: NotifyJson.StatusJson
  PUT /v1/notify/ack/{name}:
    path: string; Name of the service or machine.
    query:
      reason!: string; What is being done.
      author: string; Who does it. By default, the client.
      for: string; The time after which it expires, such as `4h`.
    200: boolean
    404: text/plain; It has no open incident.
  DELETE /v1/notify/ack/{name}:
    path: string; Name of the service or machine.
    200: boolean
    404: text/plain; It has no acknowledged incident.
  PUT /v1/notify/silence/service/{name}:
    path: string; Name of the service, which need not exist yet.
    query:
      reason!: string; What is being done.
      author: string; Who does it. By default, the client.
      for: string; How long it lasts. By default, `2h`.
      from: string; When it starts, in RFC 3339. By default, now.
    200: boolean
    409: text/plain; There are too many silences.
  DELETE /v1/notify/silence/service/{name}:
    path: string; Name of the service.
    200: boolean
    404: text/plain; It has no silence.
  PUT /v1/notify/silence/node/{name}:
    path: string; Name of the node, which need not exist yet.
    query:
      reason!: string; What is being done.
      author: string; Who does it. By default, the client.
      for: string; How long it lasts. By default, `2h`.
      from: string; When it starts, in RFC 3339. By default, now.
    200: boolean
    409: text/plain; There are too many silences.
  DELETE /v1/notify/silence/node/{name}:
    path: string; Name of the node.
    200: boolean
    404: text/plain; It has no silence.
  PUT /v1/notify/test:
    query:
      contact: list<string>; Mail addresses and channels, instead of the configured ones.
    200: NotifyJson.TestJson
