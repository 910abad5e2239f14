---
version:
  config: 1795387012
  puppet: 8.10.0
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
  catalog_application: 0.03922254300050554
  config_retrieval: 0.09322156899906986
  convert_catalog: 0.05966846599949349
  filebucket: 4.7107e-05
  schedule: 0.000259421
  total: 0.193725379
  transaction_evaluation: 0.031157369001448387
  last_run: 1795386800
changes:
  total: 0
events:
  failure: 0
  success: 0
  total: 0
