service {
  name = "with-checks"
  tags = ["a"]
  checks = [
    { ttl = "1h", notes = "first" },
    { id = "own-id", name = "Own name", ttl = "2h" },
    { args = ["/bin/true"], interval = "1h" }
  ]
}
