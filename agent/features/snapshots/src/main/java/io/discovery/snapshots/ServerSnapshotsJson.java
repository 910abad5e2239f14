package io.discovery.snapshots;

import io.discovery.api.json.Json;
import io.discovery.document.Durations;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An element of {@code /v1/snapshot/list}: the automatic snapshots of one server.
 *
 * @param trouble why it takes none, or why they are unknown; empty if all is well
 */
public record ServerSnapshotsJson(
    String server,
    String trouble,
    @Json.OmitEmpty String directory,
    @Json.OmitEmpty String every,
    @Json.OmitEmpty String due,
    Optional<Boolean> overdue,
    List<Stored> snapshots) {
  /** A snapshot; {@code current} if it is of the cluster that this server belongs to. */
  public record Stored(
      String name,
      String time,
      long size,
      long index,
      String cluster,
      boolean current,
      boolean verified) {}

  static ServerSnapshotsJson without(String server, String trouble) {
    return new ServerSnapshotsJson(server, trouble, "", "", "", Optional.empty(), List.of());
  }

  static ServerSnapshotsJson of(String server, AutomaticSnapshots.Status status, String cluster) {
    return new ServerSnapshotsJson(
        server,
        status.problem(),
        status.directory().toString(),
        Durations.format(status.every()),
        Instant.ofEpochMilli(status.dueMillis()).toString(),
        Optional.of(status.overdue()),
        status.stored().stream().map(each -> stored(each, cluster)).toList());
  }

  private static Stored stored(StoredSnapshot of, String cluster) {
    return new Stored(
        of.name(),
        Instant.ofEpochMilli(of.timeMillis()).toString(),
        of.bytes(),
        of.index(),
        of.cluster(),
        of.cluster().equals(cluster),
        of.verified());
  }
}
