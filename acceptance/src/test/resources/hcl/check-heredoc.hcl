check {
  id       = "heredoc"
  name     = "A body in a heredoc"
  http     = "http://127.0.0.1:18080/rpc"
  method   = "POST"
  interval = "1h"
  body     = <<EOF
{"method": "health", "path": "C:\temp"} # not a comment
  ${kept}
EOF
}
