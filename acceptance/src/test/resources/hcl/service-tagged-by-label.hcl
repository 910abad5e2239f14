service {
  name = "labelled"
  tagged_addresses "wan" {
    address = "198.51.100.12"
    port    = 80
  }
}
