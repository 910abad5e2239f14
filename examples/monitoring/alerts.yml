# The recommended alerts, for rule_files of Prometheus.
groups:
  - name: discovery
    rules:
      - alert: DiscoveryNoLeader
        expr: discovery_raft_leader_known == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "There is no leader, so no write is possible."}
      - alert: DiscoveryLogDiskFull
        expr: discovery_log_writable == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "The disk with the log is full."}
      - alert: DiscoveryRisk
        expr: discovery_risk == 1
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "A fault of discovery may make DNS wrong; to see it, run: discovery doctor"}
      - alert: DiscoverySnapshotOverdue
        expr: discovery_snapshot_overdue == 1
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "A server has no recent snapshot; discovery operator snapshots shows the cause."}
      - alert: DiscoveryGitBlocked
        expr: discovery_git_blocked == 1
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "A Git source does not follow its branch; discovery git status shows the cause."}
      - alert: DiscoveryMirrorOutdated
        expr: discovery_mirror_age_seconds > 120
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "The mirror of Consul is out of date; the leader's log shows the cause."}
      - alert: DiscoveryNotificationsFail
        expr: discovery_notify_failing == 1
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "Notifications do not reach a contact; discovery notify shows the cause."}
      - alert: DiscoveryNotificationLost
        expr: increase(discovery_notify_lost_total[1d]) > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "A notification is lost; the server's log names it."}
      - alert: DiscoveryCatalogNearlyFull
        expr: sum without (part) (discovery_catalog_bytes) > 0.8 * discovery_catalog_max_bytes
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "The catalog has nearly reached state_max_mb."}
      - alert: DiscoveryNoServer
        expr: discovery_catalog_age_seconds > 60
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "A client agent reaches no server."}
      - alert: DiscoveryPermissive
        expr: discovery_access_enforcing == 0
        for: 1h
        labels: {severity: warning}
        annotations: {summary: "An upgraded cluster does not enforce access control yet."}
      - alert: DiscoveryMachineFailed
        expr: max without (instance, node) (discovery_gossip_members{status="failed"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "A machine has failed; discovery members names it."}
      - alert: DiscoveryDefinitionRefused
        expr: discovery_definition_files{state="quarantined"} > 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "A definition is refused; the agent's log names file and key."}
      - alert: DiscoveryCheckCritical
        expr: discovery_check_status == 2
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "A check is critical; discovery why shows the cause."}
      - alert: DiscoveryCheckFlapping
        expr: discovery_check_flapping == 1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "A check is flapping; discovery history shows its results."}
      - alert: DiscoveryTemplateStuck
        expr: discovery_template_stuck == 1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "A file does not follow the catalog; the check of discovery-templates says why."}
      - alert: DiscoveryExternalUnchecked
        expr: discovery_external_unchecked > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "No machine checks an external service; discovery external says why."}
