operations:
  GET /v1/git/status:
    query:
      stale: present; Answers without a confirmation by the leader.
    200: list<GitJson.SourceJson>
  GET /v1/git/diff/{source}:
    path: string; Name of the Git source.
    200: GitJson.PlanJson
  GET /v1/git/history/{key}:
    path: string; The key. Its slashes may be percent-encoded.
    query:
      limit: unsigned; Number of versions, from 1 to 100. The default is 20.
    200: GitJson.HistoryJson
    404: text/plain; The key is not below the prefix of a Git source.
  PUT /v1/git/sync/{source}:
    path: string; Name of the Git source.
    query:
      async: boolean; Does not wait for the result.
    200: GitJson.SourceJson
    202: text/plain; With `async`, the leader has begun to fetch.
    409: text/plain; Why the newest commit is not in effect.
  PUT /v1/git/accept/{source}:
    path: string; Name of the Git source.
    query:
      commit!: string; At least 7 digits of the commit's id.
    200: GitJson.SourceJson
    409: text/plain; Why the commit is not in effect.
  PUT /v1/git/reset/{source}:
    path: string; Name of the Git source.
    200: boolean
  DELETE /v1/git/source/{source}:
    path: string; Name of the Git source.
    200: boolean
    409: text/plain; The source is still configured.
  POST /v1/git/webhook/{source}:
    description: One of the three headers must prove the `webhook_secret` of the source.
    path: string; Name of the Git source.
    request-headers:
      X-Gitlab-Token: string; The secret.
      X-Hub-Signature-256: string; `sha256=` and the HMAC of the body, in hexadecimal.
      X-Hub-Signature: string; The same as `X-Hub-Signature-256`.
    optional-body: application/octet-stream; Only used for the signature.
    202: text/plain; The leader has begun to fetch.
    403: text/plain; No source of that name has this secret.
