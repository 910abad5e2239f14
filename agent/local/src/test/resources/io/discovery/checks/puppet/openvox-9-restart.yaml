---
version:
  config: 1795386927
  puppet: 9.0.0-rc1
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
  catalog_application: 0.05294030100048985
  config_retrieval: 0.226657062
  exec: 0.000175618
  file: 0.005398581
  filebucket: 8.4468e-05
  schedule: 0.000392875
  total: 0.054474176
  transaction_evaluation: 0.02924722999887308
  last_run: 1795386800
changes:
  total: 1
events:
  failure: 1
  success: 1
  total: 2
