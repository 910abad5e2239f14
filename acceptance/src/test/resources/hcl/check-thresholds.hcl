check {
  id                       = "thresholds"
  name                     = "Thresholds"
  tcp                      = "127.0.0.1:18080"
  interval                 = "1h"
  success_before_passing   = 2
  failures_before_critical = 3
}
