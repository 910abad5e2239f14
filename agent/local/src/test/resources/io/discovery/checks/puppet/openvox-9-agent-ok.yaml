---
version:
  config: 1795387016
  puppet: 9.0.0-rc1
application:
  run_mode: agent
  initial_environment: production
  converged_environment: production
resources:
  changed: 0
  corrective_change: 0
  failed: 0
  failed_to_restart: 0
  out_of_sync: 0
  restarted: 0
  scheduled: 0
  skipped: 0
  total: 7
time:
  catalog_application: 0.0250172569994902
  config_retrieval: 0.15422319199933554
  convert_catalog: 0.11407137000060175
  filebucket: 5.2309e-05
  schedule: 0.000356428
  total: 0.295275307
  transaction_evaluation: 0.018045144999632612
  last_run: 1795386800
changes:
  total: 0
events:
  failure: 0
  success: 0
  total: 0
