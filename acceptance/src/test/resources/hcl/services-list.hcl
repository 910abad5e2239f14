services = [
  {
    id   = "redis-1"
    name = "redis"
    tags = ["primary"]
    port = 6000
    checks = [{ tcp = "127.0.0.1:18080", interval = "1h" }]
  },
  {
    id   = "redis-2"
    name = "redis"
    tags = ["replica", "delayed"]
    port = 7000
    check { ttl = "1h" }
  },
]
