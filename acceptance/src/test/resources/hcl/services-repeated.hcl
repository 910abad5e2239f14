services {
  id   = "queue-1"
  name = "queue"
  checks { ttl = "1h" }
  checks { ttl = "2h" }
}
services {
  id   = "queue-2"
  name = "queue"
  meta = [{ zone = "b" }]
}
