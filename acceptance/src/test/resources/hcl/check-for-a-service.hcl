check {
  id         = "minimal-port"
  name       = "Port of minimal"
  service_id = "minimal"
  tcp        = "127.0.0.1:18080"
  interval   = "1h"
}
