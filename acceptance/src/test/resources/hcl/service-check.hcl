service {
  name = "with-check"
  port = 8082
  check {
    tcp                               = "127.0.0.1:18080"
    interval                          = "1h"
    deregister_critical_service_after = "90m"
  }
}
