checks {
  id   = "one-block"
  name = "One block is a list of one"
  ttl  = "1h"
}
