check {
  id              = "http"
  name            = "HTTP API"
  http            = "https://127.0.0.1:18080/health?full=1#top"
  tls_skip_verify = true
  interval        = "1h"
  timeout         = "1500ms"
  header {
    Content-Type = ["application/json"]
    "X-Role"     = ["a", "b"]
  }
}
