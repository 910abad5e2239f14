service {
  name = "tagged"
  port = 443
  tagged_addresses {
    lan {
      address = "192.0.2.11"
      port    = 8443
    }
    wan = { address = "198.51.100.11", port = 443 }
  }
}
