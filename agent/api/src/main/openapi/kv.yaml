operations:
  GET /v1/kv/{key}:
    path: string; The key or prefix. Its slashes may be percent-encoded.
    query:
      raw: present; Answers only the bytes of the value.
      recurse: present; Answers all entries below the prefix.
      keys: present; Answers only the names below the prefix.
      separator: string; With `keys`, cuts each name after the first separator behind the prefix.
    headers:
      X-Discovery-Cluster: string; Id of the cluster. It changes when the servers are rebuilt or recovered.
    200: list<KvJson.KeyJson> or list<string> or text/plain; Entries; names with `keys`; the value with `raw`.
    404: empty; No such key.
  PUT /v1/kv/{key}:
    description: Takes at most one of `cas`, `acquire` and `release`.
    path: string; The key. Its slashes may be percent-encoded.
    query:
      flags: unsigned; A number that is stored with the value.
      cas: unsigned; Writes only if the key has this `ModifyIndex`; with 0, only if it does not exist.
      acquire: string; Id of the session that locks the key.
      release: string; Id of the session that unlocks the key.
    optional-body: application/octet-stream; The value.
    200: boolean; Whether the key was written.
  DELETE /v1/kv/{key}:
    path: string; The key or prefix. Its slashes may be percent-encoded.
    query:
      recurse: present; Deletes all keys below the prefix.
      cas: unsigned; Deletes only if the key has this `ModifyIndex`. Excludes `recurse`.
    200: boolean; False if `cas` did not match.
