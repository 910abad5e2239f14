services {
  name = "one-block"
  port = 8085
}
