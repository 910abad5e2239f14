package io.discovery.snapshots.archive;

import io.discovery.api.json.Json;
import io.discovery.document.DocumentException;
import io.discovery.document.JsonDocument;
import io.discovery.document.Value;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The content of {@code meta.json}: the fields of {@code raft.SnapshotMeta} that Consul's command
 * line prints, and the cluster's id, which Consul ignores.
 *
 * @param version version of the metadata; 1 since servers have ids
 * @param id term, index and time, joined by dashes
 * @param index last applied log index
 * @param term term in which the snapshot was taken
 * @param size size of {@code state.bin}, bytes
 * @param cluster UUID of the cluster whose state it is; empty if the archive does not name it
 */
public record ArchiveMeta(
    long version, String id, long index, long term, long size, String cluster) {
  private static final int VERSION = 1;

  /** Value of {@code Voter} in {@code raft.ServerSuffrage}. */
  private static final int VOTER = 0;

  static ArchiveMeta of(long index, long term, long timeMillis, long size, String cluster) {
    return new ArchiveMeta(
        VERSION, term + "-" + index + "-" + timeMillis, index, term, size, cluster);
  }

  /**
   * Encodes the file.
   *
   * @param servers {@code ip:port} of every voter; also written as the server's id, as Consul did
   *     before servers had ids
   */
  byte[] encode(List<String> servers) {
    record Server(int suffrage, String id, String address) {}
    record Content(
        long version,
        String id,
        long index,
        long term,
        @Nullable Object peers,
        Map<String, List<Server>> configuration,
        long configurationIndex,
        long size,
        @Json.OmitEmpty String cluster) {}
    List<Server> voters = servers.stream().map(each -> new Server(VOTER, each, each)).toList();
    Content content =
        new Content(version, id, index, term, null, Map.of("Servers", voters), 0, size, cluster);
    return (Json.text(content) + "\n").getBytes(StandardCharsets.UTF_8);
  }

  static ArchiveMeta decode(byte[] text) throws ArchiveCorruption {
    try {
      Value.Obj object = JsonDocument.readObject(ArchiveEntry.META.file(), text);
      return new ArchiveMeta(
          number(object, "Version"),
          text(object, "ID"),
          number(object, "Index"),
          number(object, "Term"),
          number(object, "Size"),
          value(object, "Cluster") instanceof Value.Text cluster ? cluster.text() : "");
    } catch (DocumentException e) {
      throw damaged(String.valueOf(e.getMessage()));
    }
  }

  private static long number(Value.Obj object, String key) throws ArchiveCorruption {
    try {
      if (value(object, key) instanceof Value.Num number) {
        return Long.parseUnsignedLong(number.digits());
      }
    } catch (NumberFormatException e) {
      // refused below
    }
    throw damaged("\"" + key + "\" is missing or not a whole number");
  }

  private static String text(Value.Obj object, String key) throws ArchiveCorruption {
    if (value(object, key) instanceof Value.Text text) {
      return text.text();
    }
    throw damaged("\"" + key + "\" is missing or not a string");
  }

  private static @Nullable Value value(Value.Obj object, String key) {
    Value.Member member = object.members().get(key);
    return member == null ? null : member.value();
  }

  private static ArchiveCorruption damaged(String why) {
    return ArchiveCorruption.damaged("failed to decode snapshot metadata: " + why);
  }
}
