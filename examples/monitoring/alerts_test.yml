# promtool test rules alerts_test.yml: each alert fires for the instance bad, and none for the instance good.
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'discovery_raft_leader_known{instance="bad"}', values: 0x90}
      - {series: 'discovery_raft_leader_known{instance="good"}', values: 1x90}
    alert_rule_test:
      - eval_time: 80m
        alertname: DiscoveryNoLeader
        exp_alerts:
          - exp_labels: {severity: critical, instance: bad}
            exp_annotations: {summary: "There is no leader, so no write is possible."}
  - interval: 1m
    input_series:
      - {series: 'discovery_log_writable{instance="bad"}', values: 0x90}
      - {series: 'discovery_log_writable{instance="good"}', values: 1x90}
    alert_rule_test:
      - eval_time: 80m
        alertname: DiscoveryLogDiskFull
        exp_alerts:
          - exp_labels: {severity: critical, instance: bad}
            exp_annotations: {summary: "The disk with the log is full."}
  - interval: 1m
    input_series:
      - {series: 'discovery_risk{instance="bad"}', values: 1x90}
      - {series: 'discovery_risk{instance="good"}', values: 0x90}
    alert_rule_test:
      - eval_time: 80m
        alertname: DiscoveryRisk
        exp_alerts:
          - exp_labels: {severity: warning, instance: bad}
            exp_annotations: {summary: "A fault of discovery may make DNS wrong; to see it, run: discovery doctor"}
  - interval: 1m
    input_series:
      - {series: 'discovery_snapshot_overdue{instance="bad"}', values: 1x90}
      - {series: 'discovery_snapshot_overdue{instance="good"}', values: 0x90}
    alert_rule_test:
      - eval_time: 80m
        alertname: DiscoverySnapshotOverdue
        exp_alerts:
          - exp_labels: {severity: warning, instance: bad}
            exp_annotations: {summary: "A server has no recent snapshot; discovery operator snapshots shows the cause."}
  - interval: 1m
    input_series:
      - {series: 'discovery_git_blocked{instance="bad"}', values: 1x90}
      - {series: 'discovery_git_blocked{instance="good"}', values: 0x90}
    alert_rule_test:
      - eval_time: 80m
        alertname: DiscoveryGitBlocked
        exp_alerts:
          - exp_labels: {severity: warning, instance: bad}
            exp_annotations: {summary: "A Git source does not follow its branch; discovery git status shows the cause."}
  - interval: 1m
    input_series:
      - {series: 'discovery_mirror_age_seconds{instance="bad"}', values: 0+60x90}
      - {series: 'discovery_mirror_age_seconds{instance="good"}', values: 0x90}
    alert_rule_test:
      - eval_time: 80m
        alertname: DiscoveryMirrorOutdated
        exp_alerts:
          - exp_labels: {severity: warning, instance: bad}
            exp_annotations: {summary: "The mirror of Consul is out of date; the leader's log shows the cause."}
  - interval: 1m
    input_series:
      - {series: 'discovery_notify_failing{instance="bad"}', values: 1x90}
      - {series: 'discovery_notify_failing{instance="good"}', values: 0x90}
    alert_rule_test:
      - eval_time: 80m
        alertname: DiscoveryNotificationsFail
        exp_alerts:
          - exp_labels: {severity: critical, instance: bad}
            exp_annotations: {summary: "Notifications do not reach a contact; discovery notify shows the cause."}
  - interval: 1m
    input_series:
      - {series: 'discovery_notify_lost_total{instance="bad"}', values: 0x10 1x80}
      - {series: 'discovery_notify_lost_total{instance="good"}', values: 0x90}
    alert_rule_test:
      - eval_time: 80m
        alertname: DiscoveryNotificationLost
        exp_alerts:
          - exp_labels: {severity: warning, instance: bad}
            exp_annotations: {summary: "A notification is lost; the server's log names it."}
  - interval: 1m
    input_series:
      - {series: 'discovery_catalog_bytes{instance="bad",part="keys"}', values: 50x90}
      - {series: 'discovery_catalog_bytes{instance="good",part="keys"}', values: 50x90}
      - {series: 'discovery_catalog_bytes{instance="bad",part="registry"}', values: 40x90}
      - {series: 'discovery_catalog_bytes{instance="good",part="registry"}', values: 50x90}
      - {series: 'discovery_catalog_max_bytes{instance="bad"}', values: 100x90}
      - {series: 'discovery_catalog_max_bytes{instance="good"}', values: 1000x90}
    alert_rule_test:
      - eval_time: 80m
        alertname: DiscoveryCatalogNearlyFull
        exp_alerts:
          - exp_labels: {severity: warning, instance: bad}
            exp_annotations: {summary: "The catalog has nearly reached state_max_mb."}
  - interval: 1m
    input_series:
      - {series: 'discovery_catalog_age_seconds{instance="bad"}', values: 0+60x90}
      - {series: 'discovery_catalog_age_seconds{instance="good"}', values: 0x90}
    alert_rule_test:
      - eval_time: 80m
        alertname: DiscoveryNoServer
        exp_alerts:
          - exp_labels: {severity: critical, instance: bad}
            exp_annotations: {summary: "A client agent reaches no server."}
  - interval: 1m
    input_series:
      - {series: 'discovery_access_enforcing{instance="bad"}', values: 0x90}
      - {series: 'discovery_access_enforcing{instance="good"}', values: 1x90}
    alert_rule_test:
      - eval_time: 80m
        alertname: DiscoveryPermissive
        exp_alerts:
          - exp_labels: {severity: warning, instance: bad}
            exp_annotations: {summary: "An upgraded cluster does not enforce access control yet."}
  - interval: 1m
    input_series:
      - {series: 'discovery_gossip_members{instance="bad",status="failed"}', values: 1x90}
      - {series: 'discovery_gossip_members{instance="good",status="failed"}', values: 0x90}
    alert_rule_test:
      - eval_time: 80m
        alertname: DiscoveryMachineFailed
        exp_alerts:
          - exp_labels: {severity: warning, status: failed}
            exp_annotations: {summary: "A machine has failed; discovery members names it."}
  - interval: 1m
    input_series:
      - {series: 'discovery_definition_files{instance="bad",state="quarantined"}', values: 1x90}
      - {series: 'discovery_definition_files{instance="good",state="quarantined"}', values: 0x90}
    alert_rule_test:
      - eval_time: 80m
        alertname: DiscoveryDefinitionRefused
        exp_alerts:
          - exp_labels: {severity: warning, instance: bad, state: quarantined}
            exp_annotations: {summary: "A definition is refused; the agent's log names file and key."}
  - interval: 1m
    input_series:
      - {series: 'discovery_check_status{instance="bad"}', values: 2x90}
      - {series: 'discovery_check_status{instance="good"}', values: 1x90}
    alert_rule_test:
      - eval_time: 80m
        alertname: DiscoveryCheckCritical
        exp_alerts:
          - exp_labels: {severity: warning, instance: bad}
            exp_annotations: {summary: "A check is critical; discovery why shows the cause."}
  - interval: 1m
    input_series:
      - {series: 'discovery_check_flapping{instance="bad"}', values: 1x90}
      - {series: 'discovery_check_flapping{instance="good"}', values: 0x90}
    alert_rule_test:
      - eval_time: 80m
        alertname: DiscoveryCheckFlapping
        exp_alerts:
          - exp_labels: {severity: warning, instance: bad}
            exp_annotations: {summary: "A check is flapping; discovery history shows its results."}
  - interval: 1m
    input_series:
      - {series: 'discovery_template_stuck{instance="bad"}', values: 1x90}
      - {series: 'discovery_template_stuck{instance="good"}', values: 0x90}
    alert_rule_test:
      - eval_time: 80m
        alertname: DiscoveryTemplateStuck
        exp_alerts:
          - exp_labels: {severity: warning, instance: bad}
            exp_annotations: {summary: "A file does not follow the catalog; the check of discovery-templates says why."}
  - interval: 1m
    input_series:
      - {series: 'discovery_external_unchecked{instance="bad"}', values: 1x90}
      - {series: 'discovery_external_unchecked{instance="good"}', values: 0x90}
    alert_rule_test:
      - eval_time: 80m
        alertname: DiscoveryExternalUnchecked
        exp_alerts:
          - exp_labels: {severity: warning, instance: bad}
            exp_annotations: {summary: "No machine checks an external service; discovery external says why."}
