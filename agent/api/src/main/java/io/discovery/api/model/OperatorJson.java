package io.discovery.api.model;

import io.discovery.api.json.Json.OmitEmpty;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The answers of {@code /v1/operator}. Durations are texts such as {@code 200ms}. */
public interface OperatorJson {
  /** {@code raft/configuration}. */
  record RaftJson(List<RaftServer> servers, long index) {}

  /** A server in Raft's configuration. */
  record RaftServer(
      String id,
      String node,
      String address,
      boolean leader,
      String protocolVersion,
      boolean voter) {}

  /** {@code autopilot/configuration}. */
  record AutopilotJson(
      boolean cleanupDeadServers,
      String lastContactThreshold,
      long maxTrailingLogs,
      int minQuorum,
      String serverStabilizationTime,
      String redundancyZoneTag,
      boolean disableUpgradeMigration,
      String upgradeVersionTag,
      long createIndex,
      long modifyIndex) {}

  /** {@code autopilot/health}. */
  record ClusterHealthJson(boolean healthy, long failureTolerance, List<ServerHealth> servers) {}

  /** The health of a server as the leader sees it. */
  record ServerHealth(
      String id,
      String name,
      String address,
      String serfStatus,
      String version,
      boolean leader,
      String lastContact,
      long lastTerm,
      long lastIndex,
      boolean healthy,
      boolean voter,
      String stableSince) {}

  /** {@code autopilot/state}; servers are named by their ids. */
  record AutopilotStateJson(
      boolean healthy,
      long failureTolerance,
      long optimisticFailureTolerance,
      Map<String, AutopilotServer> servers,
      String leader,
      List<String> voters) {}

  /**
   * A server in {@code autopilot/state}.
   *
   * @param status {@code leader}, {@code voter} or {@code non-voter}
   * @param nodeType what autopilot makes of it: always {@code voter}
   */
  record AutopilotServer(
      String id,
      String name,
      String address,
      String nodeStatus,
      String version,
      String lastContact,
      long lastTerm,
      long lastIndex,
      boolean healthy,
      String stableSince,
      boolean readReplica,
      String status,
      Map<String, String> meta,
      String nodeType) {}

  /**
   * {@code usage}, by datacenter.
   *
   * @param unavailable the datacenters that did not answer, with the reason
   * @param lastContact nanoseconds
   */
  record UsageJson(
      Map<String, ServiceUsage> usage,
      @OmitEmpty Map<String, String> unavailable,
      long index,
      long lastContact,
      boolean knownLeader,
      String consistencyLevel) {}

  /**
   * The services of a datacenter.
   *
   * @param billableServiceInstances all instances but those of the servers' own service and of
   *     risks
   */
  record ServiceUsage(
      long services,
      long serviceInstances,
      Map<String, Integer> connectServiceInstances,
      long billableServiceInstances) {}

  /** An element of {@code keyring}: each key with the number of members that have it. */
  record KeyringJson(
      boolean wan,
      String datacenter,
      String segment,
      @OmitEmpty Map<String, String> messages,
      @OmitEmpty boolean managed,
      Map<String, Integer> keys,
      Map<String, Integer> primaryKeys,
      int numNodes) {}

  /** {@code keyring/rotation}. */
  record RotationJson(long version, String phase, boolean encrypted) {}

  /** An element of {@code datacenters}; the round trip is null until it has been measured. */
  record DatacenterJson(
      String name,
      boolean reachable,
      boolean knownLeader,
      String problem,
      boolean declared,
      long topics,
      long ageMillis,
      @Nullable Double roundTripMillis,
      List<DatacenterServer> servers) {}

  /** A server of another datacenter. */
  record DatacenterServer(String node, String address, boolean connected) {}

  /** The result of removing a datacenter, with the servers that have not confirmed it. */
  record RemovalJson(boolean known, List<String> unconfirmed) {}
}
