checks = [
  { id = "list-1", name = "First", ttl = "1h" },
  { id = "list-2", name = "Second", ttl = "2h", status = "warning" }
]
