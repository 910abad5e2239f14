domain = "example"
dns_config {
  node_ttl     = "7s"
  only_passing = true
  service_ttl {
    "*"   = "3s"
    "web" = "30s"
  }
  soa { min_ttl = 4 }
}
