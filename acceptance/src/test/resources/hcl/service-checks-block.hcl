service {
  name = "checks-block"
  checks { ttl = "1h" }
}
