---
version:
  config: 1795386917
  puppet: 9.0.0-rc1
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
  catalog_application: 0.011367884000719641
  config_retrieval: 0.112953057
  file: 0.000459419
  filebucket: 6.9804e-05
  schedule: 0.001049674
  total: 0.012129626
  transaction_evaluation: 0.007155961999160354
  last_run: 1795386800
changes:
  total: 0
events:
  failure: 0
  noop: 1
  success: 0
  total: 1
