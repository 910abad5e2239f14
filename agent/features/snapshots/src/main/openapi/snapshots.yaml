operations:
  GET /v1/snapshot:
    uses: [indexed, leader]
    query:
      stale: present; Accepts a state that may be old, also without a leader.
    200: application/x-gzip; The archive.
  PUT /v1/snapshot:
    body: application/octet-stream; An archive, which replaces the whole state.
    200: empty
  GET /v1/snapshot/list:
    uses: [stored]
    200: list<ServerSnapshotsJson>
  PUT /v1/snapshot/restore/{name}:
    path: string; A name from `/v1/snapshot/list`.
    uses: [stored]
    200: empty or text/plain
    404: text/plain; No server has this snapshot.

groups:
  stored:
    query:
      local: present; Only the snapshots of the server that answers.
