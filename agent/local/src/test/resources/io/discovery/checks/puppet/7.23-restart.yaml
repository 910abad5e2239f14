---
version:
  config: 1795386843
  puppet: 7.23.0
application:
  run_mode: user
  initial_environment: production
  converged_environment: production
resources:
  changed: 1
  corrective_change: 0
  failed: 1
  failed_to_restart: 1
  out_of_sync: 2
  restarted: 0
  scheduled: 0
  skipped: 0
  total: 9
time:
  catalog_application: 0.02017944900035218
  config_retrieval: 0.141211607
  exec: 0.000143648
  file: 0.002887037
  filebucket: 5.2369e-05
  schedule: 0.000277
  total: 0.020710172
  transaction_evaluation: 0.01701102299921331
  last_run: 1795386800
changes:
  total: 1
events:
  failure: 1
  success: 1
  total: 2
