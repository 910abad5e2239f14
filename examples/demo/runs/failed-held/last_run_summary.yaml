---
version:
  config: 1799082510
  puppet: 8.10.0
application:
  run_mode: agent
  initial_environment: production
  converged_environment: production
discovery:
  held: 1
  total: 0
resources:
  changed: 0
  corrective_change: 0
  failed: 1
  failed_to_restart: 0
  out_of_sync: 2
  restarted: 0
  scheduled: 0
  skipped: 1
  total: 21
time:
  total: 0.873513504
  last_run: 1799082512
changes:
  total: 0
events:
  failure: 1
  noop: 1
  success: 0
  total: 2
report:
  status: failed
  transaction_completed: true
  cached_catalog_status: explicitly_requested
