---
version:
  config: 1795386878
  puppet: 8.10.0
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
  catalog_application: 0.021224251999228727
  config_retrieval: 0.201818216
  exec: 0.011602685
  file: 0.001266944
  filebucket: 4.9421e-05
  schedule: 0.000334189
  total: 0.021702976
  transaction_evaluation: 0.017942391999895335
  last_run: 1795386800
changes:
  total: 0
events:
  failure: 2
  success: 0
  total: 2
