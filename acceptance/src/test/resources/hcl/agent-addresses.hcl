client_addr = "127.0.0.1"
addresses {
  http = "127.0.0.1"
  dns  = "127.0.0.1"
}
