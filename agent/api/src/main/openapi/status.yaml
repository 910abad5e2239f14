operations:
  GET /:
    200: text/plain
    302: text/plain; Sends a browser to the web page.
  GET /v1/status/leader:
    200: string; Address and server port; empty without a leader.
  GET /v1/status/peers:
    200: list<string>
