---
version:
  config: 1795386837
  puppet: 7.23.0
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
  catalog_application: 0.010537558000578429
  config_retrieval: 0.075922295
  file: 0.001605435
  filebucket: 5.6862e-05
  schedule: 0.000458106
  total: 0.011128865
  transaction_evaluation: 0.006514877000881825
  last_run: 1795386800
changes:
  total: 0
events:
  failure: 0
  noop: 1
  success: 0
  total: 1
