package io.discovery.api.model;

import io.discovery.api.json.Json.NullIfEmpty;
import io.discovery.api.json.Json.OmitEmpty;
import io.discovery.gossip.message.Coordinate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The answers of {@code /v1/agent} and {@code /v1/event}. Times are in RFC 3339. */
public interface AgentJson {
  /** {@code /v1/agent/self}. */
  record SelfJson(
      Identity config,
      Map<String, Object> debugConfig,
      @Nullable CoordinateJson coord,
      MemberJson member,
      Map<String, Map<String, String>> stats,
      Map<String, String> meta) {}

  /** The identity of an agent; the revision of its build may be empty. */
  record Identity(
      String datacenter,
      String nodeName,
      String nodeId,
      String revision,
      boolean server,
      String version) {}

  /**
   * A member, in the terms of the Serf protocol: with the lowest, highest and current versions of
   * gossip and of the messages that it carries.
   *
   * @param tags {@code role}, {@code dc}, {@code id}, {@code build}, {@code vsn} …
   */
  record MemberJson(
      String name,
      String addr,
      int port,
      Map<String, String> tags,
      int status,
      int protocolMin,
      int protocolMax,
      int protocolCur,
      int delegateMin,
      int delegateMax,
      int delegateCur) {
    public static final int ALIVE = 1;
    public static final int LEAVING = 2;
    public static final int LEFT = 3;
    public static final int FAILED = 4;

    /** A member that gossip does not know, with the versions of this agent. */
    public static MemberJson of(
        String name, String addr, int port, Map<String, String> tags, boolean alive) {
      return new MemberJson(
          name, addr, port, new TreeMap<>(tags), alive ? ALIVE : FAILED, 1, 5, 2, 2, 5, 4);
    }

    /** The same member with another name and other tags. */
    public MemberJson with(String otherName, Map<String, String> otherTags) {
      return new MemberJson(
          otherName,
          addr,
          port,
          otherTags,
          status,
          protocolMin,
          protocolMax,
          protocolCur,
          delegateMin,
          delegateMax,
          delegateCur);
    }
  }

  /** A network coordinate. */
  record CoordinateJson(List<Double> vec, double error, double adjustment, double height) {
    public static CoordinateJson of(Coordinate of) {
      return new CoordinateJson(
          Arrays.stream(of.vector()).boxed().toList(), of.error(), of.adjustment(), of.height());
    }
  }

  /** An element of {@code /v1/coordinate/nodes}. */
  record NodeCoordinateJson(String node, String segment, CoordinateJson coord) {}

  /** {@code /v1/agent/definitions}: refused files, and the number of those in effect. */
  record DefinitionsJson(
      List<QuarantinedFile> quarantined, @OmitEmpty int moreQuarantined, int inForce) {}

  /** A definition file that was refused, completely or in part. */
  record QuarantinedFile(String file, List<String> problems, @OmitEmpty int moreProblems) {}

  /** An element of a check's history. */
  record CheckResultJson(String time, String status, String output, boolean flapping) {}

  /** A maintenance mode or a weight; {@code until} is empty if it does not expire. */
  record InterventionJson(
      String kind,
      String serviceId,
      int weight,
      String reason,
      String author,
      String since,
      String until) {}

  /** {@code /v1/agent/puppet}; the time of the run is in seconds since the epoch. */
  record PuppetRunJson(
      long lastRun,
      String configVersion,
      long changed,
      long failed,
      String failure,
      List<ChangedResource> changedResources,
      List<ChangedResource> failedResources,
      List<ChangedResource> heldResources,
      String environment,
      long pending,
      boolean held,
      boolean noop,
      boolean disabled,
      String disabledReason) {}

  /** A resource that a Puppet run has changed, failed or held. */
  record ChangedResource(String resource, String path) {}

  /** A user event. */
  @SuppressWarnings("ArrayRecordComponent") // never compared or changed
  record EventJson(
      String id,
      String name,
      @NullIfEmpty byte[] payload,
      String nodeFilter,
      String serviceFilter,
      String tagFilter,
      int version,
      long lTime) {}
}
