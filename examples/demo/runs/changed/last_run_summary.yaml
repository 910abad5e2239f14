---
version:
  config: 1799082492
  puppet: 8.10.0
application:
  run_mode: agent
  initial_environment: production
  converged_environment: production
resources:
  changed: 2
  corrective_change: 0
  failed: 0
  failed_to_restart: 0
  out_of_sync: 2
  restarted: 1
  scheduled: 0
  skipped: 0
  total: 20
time:
  total: 1.007338323
  last_run: 1799082494
changes:
  total: 2
events:
  failure: 0
  success: 2
  total: 2
report:
  status: changed
  transaction_completed: true
  cached_catalog_status: explicitly_requested
