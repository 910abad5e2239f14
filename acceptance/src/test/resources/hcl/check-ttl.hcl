check {
  name   = "ttl without an id"
  notes  = "The application reports by itself."
  ttl    = "90m"
  status = "passing"
}
