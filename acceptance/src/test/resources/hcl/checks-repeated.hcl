checks {
  id   = "repeated-1"
  name = "First"
  ttl  = "1h"
}
checks {
  id   = "repeated-2"
  name = "Second"
  ttl  = "1h"
}
