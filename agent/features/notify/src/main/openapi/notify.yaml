operations:
  GET /v1/notify/status:
    description: Needs `node:read` and `service:read` on all names.
    query:
      name: string; Only the incidents of this service or machine.
    200: NotifyJson.StatusJson
  PUT /v1/notify/ack/{name}:
    path: string; Name of the service or machine.
    query:
      reason!: string; What is being done.
      author: string; Who does it. By default, the client.
    200: boolean
    404: text/plain; It has no open incident.
  PUT /v1/notify/test:
    query:
      contact: list<string>; Mail addresses and channels, instead of the configured ones.
    200: NotifyJson.TestJson
