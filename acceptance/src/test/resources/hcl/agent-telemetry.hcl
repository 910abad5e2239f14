telemetry {
  disable_hostname          = true
  prometheus_retention_time = "30s"
  prefix_filter             = ["+consul.raft", "-consul.http"]
}
http_config {
  response_headers { "X-Frame-Options" = "DENY" }
}
