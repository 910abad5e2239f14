service = {
  "name"    = "assigned"
  "port"    = 8081
  "address" = "192.0.2.10"
}
