disable_update_check       = true
enable_local_script_checks = true
leave_on_terminate         = false
log_level                  = "WARN"
