---
version:
  config: 1795386871
  puppet: 8.10.0
application:
  run_mode: user
  initial_environment: production
  converged_environment: production
resources:
  changed: 2
  corrective_change: 0
  failed: 0
  failed_to_restart: 0
  out_of_sync: 2
  restarted: 0
  scheduled: 0
  skipped: 0
  total: 9
time:
  catalog_application: 0.012132017000112683
  config_retrieval: 0.117970645
  file: 0.002566744
  filebucket: 3.8486e-05
  notify: 0.00097447
  schedule: 0.000227327
  total: 0.012602728
  transaction_evaluation: 0.009798401000807644
  last_run: 1795386800
changes:
  total: 2
events:
  failure: 0
  success: 2
  total: 2
