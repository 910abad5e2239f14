session_ttl_min = "15s"

service {
  name = "mixed"
  port = 9000
}

check {
  id   = "mixed-node"
  name = "Beside a service and a setting"
  ttl  = "1h"
}
