---
version:
  config: 1799082500
  puppet: 8.10.0
application:
  run_mode: agent
  initial_environment: production
  converged_environment: production
resources:
  changed: 0
  corrective_change: 0
  failed: 0
  failed_to_restart: 0
  out_of_sync: 1
  restarted: 0
  scheduled: 0
  skipped: 0
  total: 21
time:
  total: 0.917318002
  last_run: 1799082502
changes:
  total: 0
events:
  failure: 0
  noop: 1
  success: 0
  total: 1
report:
  status: unchanged
  transaction_completed: true
  cached_catalog_status: explicitly_requested
