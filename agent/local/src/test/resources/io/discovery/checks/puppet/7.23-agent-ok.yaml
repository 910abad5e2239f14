---
version:
  config: 1795387009
  puppet: 7.23.0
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
  catalog_application: 0.018466008999894257
  config_retrieval: 0.24577340399991954
  convert_catalog: 0.06806640600007086
  filebucket: 3.1772e-05
  schedule: 0.000147811
  total: 0.334058231
  transaction_evaluation: 0.011580931999560562
  last_run: 1795386800
changes:
  total: 0
events:
  failure: 0
  success: 0
  total: 0
