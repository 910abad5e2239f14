package io.discovery.telemetry.metrics;

import java.util.List;

/**
 * The metrics of the agent, except those that a feature declares as a {@link FeatureMetric}. A new
 * one needs a constant here and a line in docs/reference/metrics.md.
 */
public enum Metric implements MetricFamily {
  INFO(
      "discovery_info",
      Kind.GAUGE,
      "Always 1; the labels identify this agent.",
      "version",
      "datacenter",
      "node",
      "role"),

  RAFT_LEADING("discovery_raft_leading", Kind.GAUGE, "1 on the leader, 0 on other servers."),
  RAFT_LEADER_KNOWN("discovery_raft_leader_known", Kind.GAUGE, "1 while a leader is known."),
  RAFT_TERM("discovery_raft_term", Kind.GAUGE, "Raft term, which rises with every election."),
  RAFT_VOTERS("discovery_raft_voters", Kind.GAUGE, "Servers with a vote."),
  RAFT_APPLIED(
      "discovery_raft_applied_index",
      Kind.GAUGE,
      "Index of the last Raft log entry that this server applied."),
  RAFT_READ_CONFIRMATIONS(
      "discovery_raft_read_confirmations_total",
      Kind.COUNTER,
      "Leadership confirmations that this server has requested for reads; concurrent reads share"
          + " a confirmation."),
  RAFT_CONTACT(
      "discovery_raft_leader_contact_seconds",
      Kind.GAUGE,
      "Time since the last message from the leader; 0 on the leader."),
  RAFT_LAG(
      "discovery_raft_lag_seconds",
      Kind.GAUGE,
      "How long a committed Raft log entry has been waiting for this server to apply it."),
  LOG_WAIT(
      "discovery_log_wait_seconds",
      Kind.GAUGE,
      "How long the Raft log has been waiting for the disk."),
  LOG_WRITE(
      "discovery_log_write_seconds",
      Kind.HISTOGRAM,
      "Time to write to the Raft log on disk. If writes overlap, only one of them is measured."),
  LOG_WRITABLE(
      "discovery_log_writable",
      Kind.GAUGE,
      "0 while the Raft log cannot grow because the disk is full."),

  DATACENTER_REACHABLE(
      "discovery_datacenter_reachable",
      Kind.GAUGE,
      "1 while this server has a connection to the other datacenter.",
      "name"),
  DATACENTER_ROUND_TRIP(
      "discovery_datacenter_round_trip_seconds",
      Kind.GAUGE,
      "Lowest recent round-trip time to the other datacenter.",
      "name"),
  DATACENTER_TOPICS(
      "discovery_datacenter_topics",
      Kind.GAUGE,
      "Number of items (services, nodes and lists) that this server has cached from the other"
          + " datacenter.",
      "name"),
  DATACENTER_AGE(
      "discovery_datacenter_age_seconds",
      Kind.GAUGE,
      "Age of the oldest data cached from another datacenter; below 5 seconds while that"
          + " datacenter is healthy.",
      "name"),
  CATALOG_NODES("discovery_catalog_nodes", Kind.GAUGE, "Nodes in the catalog."),
  CATALOG_SERVICES(
      "discovery_catalog_services", Kind.GAUGE, "Distinct service names in the catalog."),
  CATALOG_KEYS("discovery_catalog_keys", Kind.GAUGE, "Keys in the KV store."),
  CATALOG_SESSIONS("discovery_catalog_sessions", Kind.GAUGE, "Valid sessions."),
  CATALOG_BYTES(
      "discovery_catalog_bytes", Kind.GAUGE, "Approximate memory that the catalog uses.", "part"),
  CATALOG_MAX_BYTES(
      "discovery_catalog_max_bytes",
      Kind.GAUGE,
      "Maximum memory that the catalog may use (state_max_mb)."),
  CATALOG_AGE(
      "discovery_catalog_age_seconds",
      Kind.GAUGE,
      "Time since a server last confirmed this client agent's cached catalog. While connections to"
          + " servers stall, at least the duration of the stall."),

  RISK(
      "discovery_risk",
      Kind.GAUGE,
      "1 while this agent sees a fault that may cause wrong DNS answers.",
      "kind"),
  TLS_EXPIRY(
      "discovery_tls_expiry_seconds",
      Kind.GAUGE,
      "Time until a certificate or revocation list expires. Covers this agent's certificate and the"
          + " CA certificates in its chain.",
      "kind"),
  ACCESS_ENFORCING(
      "discovery_access_enforcing",
      Kind.GAUGE,
      "1 if access.mode is enforcing, 0 if it is permissive."),
  ACCESS_DENIED(
      "discovery_access_denied_total",
      Kind.COUNTER,
      "Requests that were denied.",
      "client",
      "permission"),
  ACCESS_TOLERATED(
      "discovery_access_tolerated_total",
      Kind.COUNTER,
      "Requests that were allowed only because access.mode is permissive.",
      "client",
      "permission"),
  AUDIT_DROPPED(
      "discovery_audit_dropped_total",
      Kind.COUNTER,
      "Events that could not be written to the audit log."),

  LOGGING_DROPPED(
      "discovery_logging_dropped_total",
      Kind.COUNTER,
      "Log lines that were dropped because the agent's log output was not being read."),
  SNAPSHOT_AGE(
      "discovery_snapshot_age_seconds",
      Kind.GAUGE,
      "Age of this server's last automatic snapshot."),
  SNAPSHOT_BYTES(
      "discovery_snapshot_bytes", Kind.GAUGE, "Size of this server's last automatic snapshot."),
  SNAPSHOT_OVERDUE(
      "discovery_snapshot_overdue",
      Kind.GAUGE,
      "1 while an automatic snapshot is due and cannot be taken."),

  GIT_KEYS("discovery_git_keys", Kind.GAUGE, "Keys that a Git source owns.", "source"),
  GIT_EDITED_KEYS(
      "discovery_git_edited_keys",
      Kind.GAUGE,
      "Keys of a Git source that were edited by hand.",
      "source"),
  GIT_BLOCKED(
      "discovery_git_blocked",
      Kind.GAUGE,
      "1 while a Git source cannot be updated from its branch.",
      "source"),
  GIT_PROBLEM(
      "discovery_git_problem",
      Kind.GAUGE,
      "1 while a Git source is blocked; the labels give the cause.",
      "source",
      "kind",
      "file",
      "line"),
  GIT_SYNC_AGE(
      "discovery_git_sync_age_seconds",
      Kind.GAUGE,
      "Time since the leader last confirmed that the newest commit is applied.",
      "source"),

  MIRROR_AGE(
      "discovery_mirror_age_seconds",
      Kind.GAUGE,
      "Time since the leader last brought the mirror of Consul up to date."),
  MIRROR_INSTANCES(
      "discovery_mirror_instances",
      Kind.GAUGE,
      "Instances that are mirrored from Consul; reported by the leader."),

  NOTIFY_INCIDENTS("discovery_notify_incidents", Kind.GAUGE, "Open incidents."),
  NOTIFY_WAITING(
      "discovery_notify_waiting", Kind.GAUGE, "Notifications that a contact has not received yet."),
  NOTIFY_FAILING(
      "discovery_notify_failing",
      Kind.GAUGE,
      "1 while the last notification to this contact has not been delivered.",
      "contact"),
  NOTIFY_ATTEMPTS(
      "discovery_notify_attempts_total",
      Kind.COUNTER,
      "Attempts of this server to deliver a notification.",
      "result"),
  NOTIFY_LOST(
      "discovery_notify_lost_total",
      Kind.COUNTER,
      "Notifications that this server has given up delivering, counted once for each contact."),

  GOSSIP_MEMBERS(
      "discovery_gossip_members", Kind.GAUGE, "Members of the datacenter, by status.", "status"),
  GOSSIP_PACKETS("discovery_gossip_packets_total", Kind.COUNTER, "Gossip packets.", "direction"),
  GOSSIP_BYTES(
      "discovery_gossip_bytes_total", Kind.COUNTER, "Bytes in gossip packets.", "direction"),

  RPC_CALLS(
      "discovery_rpc_calls_total", Kind.COUNTER, "Calls from this agent to servers.", "method"),
  RPC_FAILURES(
      "discovery_rpc_call_failures_total",
      Kind.COUNTER,
      "Unanswered RPC requests from this agent to servers.",
      "method"),
  RPC_SERVED(
      "discovery_rpc_served_total",
      Kind.COUNTER,
      "RPC requests from other agents to this server.",
      "method"),
  RPC_CONNECTIONS(
      "discovery_rpc_connections",
      Kind.GAUGE,
      "Open connections from other agents to this server.",
      "from"),

  DNS_ANSWERS(
      "discovery_dns_answers_total", Kind.COUNTER, "Answers to DNS queries.", "transport", "code"),
  DNS_STORED_AGE(
      "discovery_dns_stored_age_seconds",
      Kind.GAUGE,
      "Age of the cached data that DNS serves while no leader is known; 0 at all other times."),
  DNS_DROPPED(
      "discovery_dns_dropped_total",
      Kind.COUNTER,
      "DNS queries left without an answer.",
      "transport"),

  HTTP_ANSWERS("discovery_http_answers_total", Kind.COUNTER, "Answers to HTTP requests.", "status"),
  HTTP_CONNECTIONS("discovery_http_connections", Kind.GAUGE, "Open HTTP connections."),
  HTTP_REFUSED(
      "discovery_http_connections_refused_total",
      Kind.COUNTER,
      "Connections refused or closed because too many were open."),

  SERVICES("discovery_services", Kind.GAUGE, "Services of this agent."),
  CHECKS("discovery_checks", Kind.GAUGE, "Checks of this agent, by status.", "status"),
  CHECK_STATUS(
      "discovery_check_status",
      Kind.GAUGE,
      "Status of a check of this agent: 0 passing, 1 warning, 2 critical.",
      "check",
      "service"),
  CHECK_FLAPPING(
      "discovery_check_flapping",
      Kind.GAUGE,
      "1 while the status of a check is flapping.",
      "check",
      "service"),
  CHECK_RUNS(
      "discovery_check_run_seconds", Kind.HISTOGRAM, "Duration of check runs, by type.", "type"),
  CHECK_VALUE(
      "discovery_check_value",
      Kind.GAUGE,
      "Performance value that a Nagios plugin printed, in the plugin's unit.",
      "check",
      "service",
      "label",
      "unit"),
  DEFINITIONS("discovery_definition_files", Kind.GAUGE, "Definition files, by state.", "state"),

  SYNC_COMMANDS(
      "discovery_sync_commands_total",
      Kind.COUNTER,
      "Catalog updates that this agent sent for its node, by result.",
      "result"),
  SYNC_PENDING(
      "discovery_sync_commands_pending",
      Kind.GAUGE,
      "Catalog updates of this agent that are waiting for a result."),

  TEMPLATE_STUCK(
      "discovery_template_stuck",
      Kind.GAUGE,
      "1 while a template's file cannot be updated from the catalog.",
      "path"),

  WATCH_RUNS(
      "discovery_watch_runs_total",
      Kind.COUNTER,
      "Runs of watch handlers.",
      "watch",
      "id",
      "result"),

  CPU("process_cpu_seconds_total", Kind.COUNTER, "User and system CPU time."),
  RESIDENT("process_resident_memory_bytes", Kind.GAUGE, "Resident memory of the process."),
  OPEN_FILES("process_open_fds", Kind.GAUGE, "Open files and connections."),
  START("process_start_time_seconds", Kind.GAUGE, "Start time of the process since the epoch."),
  MEMORY_USED("jvm_memory_used_bytes", Kind.GAUGE, "JVM memory in use.", "area"),
  MEMORY_COMMITTED(
      "jvm_memory_committed_bytes", Kind.GAUGE, "JVM memory committed by the system.", "area"),
  MEMORY_MAX(
      "jvm_memory_max_bytes", Kind.GAUGE, "Maximum JVM memory; -1 if there is no limit.", "area"),
  GC("jvm_gc_collection_seconds", Kind.SUMMARY, "Duration of garbage collections.", "gc"),
  THREADS("jvm_threads_current", Kind.GAUGE, "Threads of the JVM.");

  /** The type of a metric. */
  public enum Kind {
    /** A value at this moment. */
    GAUGE,
    /** A value that only rises while the agent runs. */
    COUNTER,
    /** A distribution of durations: buckets, count and sum. */
    HISTOGRAM,
    /** Count and sum of durations. */
    SUMMARY
  }

  private final String published;
  private final Kind kind;
  private final String help;

  /** Label names, separated by blanks. */
  private final String labels;

  Metric(String published, Kind kind, String help, String... labels) {
    this.published = published;
    this.kind = kind;
    this.help = help;
    this.labels = String.join(" ", labels);
  }

  @Override
  public String published() {
    return published;
  }

  @Override
  public Kind kind() {
    return kind;
  }

  @Override
  public String help() {
    return help;
  }

  @Override
  public List<String> labels() {
    return labels.isEmpty() ? List.of() : List.of(labels.split(" ", -1));
  }
}
