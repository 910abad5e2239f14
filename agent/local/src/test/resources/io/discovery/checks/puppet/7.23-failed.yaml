---
version:
  config: 1795386840
  puppet: 7.23.0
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
  catalog_application: 0.026209662999463035
  config_retrieval: 0.166147777
  exec: 0.014641322
  file: 0.002276825
  filebucket: 5.2136e-05
  schedule: 0.000283704
  total: 0.026809553
  transaction_evaluation: 0.022013853000316885
  last_run: 1795386800
changes:
  total: 0
events:
  failure: 2
  success: 0
  total: 2
