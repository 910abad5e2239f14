---
version:
  config: 1795386882
  puppet: 8.10.0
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
  catalog_application: 0.0193612729999586
  config_retrieval: 0.187333974
  exec: 0.000161825
  file: 0.002308451
  filebucket: 6.577e-05
  schedule: 0.000245417
  total: 0.019856773
  transaction_evaluation: 0.0158440260001953
  last_run: 1795386800
changes:
  total: 1
events:
  failure: 1
  success: 1
  total: 2
