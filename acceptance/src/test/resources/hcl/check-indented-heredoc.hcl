check {
  id    = "indented"
  name  = "Indented heredoc"
  ttl   = "1h"
  notes = <<-TEXT
    First line
      second line
    TEXT
}
