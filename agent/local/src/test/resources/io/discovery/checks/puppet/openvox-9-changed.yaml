---
version:
  config: 1795386914
  puppet: 9.0.0-rc1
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
  catalog_application: 0.011934837999433512
  config_retrieval: 0.124187527
  file: 0.002898158
  filebucket: 4.9171e-05
  notify: 0.001269938
  schedule: 0.000285188
  total: 0.01243684
  transaction_evaluation: 0.009340701999462908
  last_run: 1795386800
changes:
  total: 2
events:
  failure: 0
  success: 2
  total: 2
