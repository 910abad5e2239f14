autopilot = {
  cleanup_dead_servers      = false
  last_contact_threshold    = "400ms",
  max_trailing_logs         = 0x100
  server_stabilization_time = "20s"
}
