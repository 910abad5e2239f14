package io.discovery.snapshots.archive;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.discovery.document.DocumentException;
import io.discovery.document.JsonDocument;
import io.discovery.document.Value;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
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
  byte[] encode(List<String> servers) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator json = new JsonFactory().createGenerator(bytes)) {
      json.writeStartObject();
      json.writeNumberField("Version", version);
      json.writeStringField("ID", id);
      json.writeNumberField("Index", index);
      json.writeNumberField("Term", term);
      json.writeNullField("Peers");
      json.writeObjectFieldStart("Configuration");
      json.writeArrayFieldStart("Servers");
      for (String server : servers) {
        json.writeStartObject();
        json.writeNumberField("Suffrage", VOTER);
        json.writeStringField("ID", server);
        json.writeStringField("Address", server);
        json.writeEndObject();
      }
      json.writeEndArray();
      json.writeEndObject();
      json.writeNumberField("ConfigurationIndex", 0);
      json.writeNumberField("Size", size);
      if (!cluster.isEmpty()) {
        json.writeStringField("Cluster", cluster);
      }
      json.writeEndObject();
      json.writeRaw('\n');
    }
    return bytes.toByteArray();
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
