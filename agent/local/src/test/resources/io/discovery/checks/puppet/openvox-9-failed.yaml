---
version:
  config: 1795386922
  puppet: 9.0.0-rc1
application:
  run_mode: user
  initial_environment: production
  converged_environment: production
resources:
  changed: 0
  corrective_change: 0
  failed: 2
  failed_to_restart: 0
  out_of_sync: 2
  restarted: 0
  scheduled: 0
  skipped: 1
  total: 10
time:
  catalog_application: 0.02146317999904568
  config_retrieval: 0.23663277
  exec: 0.011239721
  file: 0.001728434
  filebucket: 6.2392e-05
  schedule: 0.00032927499999999997
  total: 0.02201051
  transaction_evaluation: 0.018005669000558555
  last_run: 1795386800
changes:
  total: 0
events:
  failure: 2
  success: 0
  total: 2
