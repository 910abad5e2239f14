service {
  name = "weighted"
  port = 8083
  weights {
    passing = 10
    warning = 1
  }
}
