---
version:
  config:
  puppet: 9.0.0-rc1
application:
  run_mode: user
  initial_environment: production
  converged_environment: production
resources:
  changed: 0
  corrective_change: 0
  failed: 0
  failed_to_restart: 0
  out_of_sync: 0
  restarted: 0
  scheduled: 0
  skipped: 0
  total: 0
time:
  total: 0.010843964
  last_run: 1795386800
changes:
  total: 0
events:
  failure: 0
  success: 0
  total: 0
