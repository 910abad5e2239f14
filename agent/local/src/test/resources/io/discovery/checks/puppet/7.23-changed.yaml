---
version:
  config: 1795386833
  puppet: 7.23.0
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
  catalog_application: 0.012879014999271021
  config_retrieval: 0.102143213
  file: 0.002827936
  filebucket: 3.2115e-05
  notify: 0.002228851
  schedule: 0.000176874
  total: 0.013338997
  transaction_evaluation: 0.009164576998955454
  last_run: 1795386800
changes:
  total: 2
events:
  failure: 0
  success: 2
  total: 2
