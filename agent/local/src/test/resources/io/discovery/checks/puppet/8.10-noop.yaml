---
version:
  config: 1795386875
  puppet: 8.10.0
application:
  run_mode: user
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
  total: 8
time:
  catalog_application: 0.008819291999316192
  config_retrieval: 0.087067248
  file: 0.000458507
  filebucket: 0.000279304
  schedule: 0.00029025000000000003
  total: 0.009323226
  transaction_evaluation: 0.005567408999922918
  last_run: 1795386800
changes:
  total: 0
events:
  failure: 0
  noop: 1
  success: 0
  total: 1
