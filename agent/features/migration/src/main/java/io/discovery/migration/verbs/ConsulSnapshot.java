package io.discovery.migration.verbs;

import io.discovery.api.json.Json;
import io.discovery.api.model.AclJson.Link;
import io.discovery.command.ApiException;
import io.discovery.gossip.wire.MalformedMessage;
import io.discovery.gossip.wire.MessagePackValues;
import io.discovery.migration.consul.ConsulJson.CheckEntry;
import io.discovery.migration.consul.ConsulJson.NodeEntry;
import io.discovery.migration.consul.ConsulJson.ServiceEntry;
import io.discovery.migration.verbs.ConsulState.Grantee;
import io.discovery.migration.verbs.ConsulState.Intention;
import io.discovery.migration.verbs.ConsulState.KeyEntry;
import io.discovery.migration.verbs.ConsulState.Policy;
import io.discovery.migration.verbs.ConsulState.Query;
import io.discovery.migration.verbs.ConsulState.Session;
import io.discovery.os.FileFailure;
import io.discovery.snapshots.archive.ArchiveCorruption;
import io.discovery.snapshots.archive.ArchiveOrigin;
import io.discovery.snapshots.archive.ArchiveReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a file of {@code consul snapshot save}. Its state is a header followed by records: one byte
 * for the type ({@code structs.MessageType}), and a value in MessagePack whose names are mostly
 * those of the API.
 */
final class ConsulSnapshot {
  private static final int REGISTRATION = 0;
  private static final int KEY = 2;
  private static final int SESSION = 3;
  private static final int LEGACY_TOKEN = 4;
  private static final int QUERY = 7;
  private static final int INTENTION = 12;
  private static final int TOKEN = 17;
  private static final int POLICY = 19;
  private static final int CONFIG_ENTRY = 22;
  private static final int ROLE = 23;
  private static final int AUTH_METHOD = 27;

  /** The last type of Consul 1.8. Those not named above are the cluster's own bookkeeping. */
  private static final int LAST_KNOWN = 30;

  /** Go counts the seconds of a time from the year 1. */
  private static final long GO_EPOCH = Instant.parse("0001-01-01T00:00:00Z").getEpochSecond();

  /** There is one record for a node, and one for each of its services and checks. */
  private record Registration(
      String id,
      String node,
      String address,
      Map<String, String> taggedAddresses,
      Map<String, String> nodeMeta,
      @Nullable ServiceEntry service,
      @Nullable CheckEntry check) {}

  private final ConsulState state = new ConsulState();

  private ConsulSnapshot() {}

  static ConsulState read(Path file) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    try (InputStream in = Files.newInputStream(file)) {
      ArchiveOrigin origin =
          ArchiveReader.readConsul(in, (bytes, length) -> content.write(bytes, 0, length)).origin();
      if (origin != ArchiveOrigin.CONSUL) {
        throw new ApiException(
            file
                + " was not saved by Consul; for a snapshot of discovery, use `discovery snapshot"
                + " restore`.");
      }
      return new ConsulSnapshot().records(new MessagePackValues(content.toByteArray()));
    } catch (ArchiveCorruption e) {
      throw new ApiException(file + ": " + e.getMessage());
    } catch (IOException e) {
      throw new ApiException("Cannot read the snapshot: " + FileFailure.why(e));
    } catch (MalformedMessage | IllegalArgumentException e) {
      throw new ApiException(
          ("Cannot decode the snapshot %s (%s). Restore the snapshot in Consul, and import with"
                  + " -from.")
              .formatted(file, e.getMessage()));
    }
  }

  private ConsulState records(MessagePackValues in) throws MalformedMessage {
    Object _ = in.next();
    while (in.hasNext()) {
      int type = in.nextByte();
      Object record = in.next();
      switch (type) {
        case REGISTRATION -> registration(as(record, Registration.class));
        case KEY -> state.keys.add(as(record, KeyEntry.class));
        case SESSION -> state.sessions.add(as(record, Session.class));
        case QUERY -> state.queries.add(as(record, Query.class));
        case TOKEN -> state.tokens.add(as(record, Grantee.class));
        case POLICY -> state.policies.add(as(record, Policy.class));
        case ROLE -> state.roles.add(as(record, Grantee.class));
        case LEGACY_TOKEN -> state.unsupported(AclImport.LEGACY, as(record, Link.class).name());
        case INTENTION -> state.unsupported(as(record, Intention.class));
        case CONFIG_ENTRY -> state.unsupported(ConsulState.CONFIG_ENTRIES, "");
        case AUTH_METHOD ->
            state.unsupported(ConsulState.AUTH_METHODS, as(record, Link.class).name());
        default -> {
          if (type > LAST_KNOWN) {
            state.unsupported("records of a type that is newer than Consul 1.8", "type " + type);
          }
        }
      }
    }
    return state;
  }

  private void registration(Registration of) {
    NodeEntry node =
        new NodeEntry(of.id(), of.node(), of.address(), of.taggedAddresses(), of.nodeMeta());
    ConsulState.Machine machine =
        state.nodes.computeIfAbsent(of.node(), _ -> new ConsulState.Machine(node));
    Optional.ofNullable(of.service()).ifPresent(machine.services()::add);
    Optional.ofNullable(of.check()).ifPresent(machine.checks()::add);
  }

  private static <T> T as(@Nullable Object record, Class<T> type) {
    return Json.read(Json.write(json(record)), type);
  }

  /** The value as the API has it. MessagePack does not tell texts from bytes. */
  private static @Nullable Object json(@Nullable Object value) {
    return switch (value) {
      case byte[] raw -> new String(raw, StandardCharsets.UTF_8);
      case Float number -> number.doubleValue();
      case List<?> list -> list.stream().map(ConsulSnapshot::json).toList();
      case Map<?, ?> map -> {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        map.forEach((key, each) -> members.put(key.toString(), member(map, key.toString(), each)));
        yield members;
      }
      case null, default -> value;
    };
  }

  private static @Nullable Object member(Map<?, ?> of, String name, @Nullable Object value) {
    return switch (value) {
      case byte[] raw when name.equals("Value") && of.get("Flags") instanceof Long -> raw;
      case byte[] raw when name.equals("ExpirationTime") && of.containsKey("AccessorID") ->
          time(raw);
      case Long flags when name.equals("Flags") -> new BigInteger(Long.toUnsignedString(flags));
      case null, default -> json(value);
    };
  }

  /**
   * Depending on the version of Consul's library, a time is in Go's binary form (15 or 16 bytes),
   * or MessagePack's timestamp (4, 8 or 12). A token whose time is neither must not become
   * permanent, so the result is then no valid time.
   */
  private static String time(byte[] raw) {
    ByteBuffer in = ByteBuffer.wrap(raw);
    try {
      return switch (raw.length) {
        case 15, 16 -> Instant.ofEpochSecond(in.getLong(1) + GO_EPOCH, in.getInt(9)).toString();
        case 4 -> Instant.ofEpochSecond(Integer.toUnsignedLong(in.getInt())).toString();
        case 8 ->
            Instant.ofEpochSecond(in.getLong(0) & ((1L << 34) - 1), in.getLong(0) >>> 34)
                .toString();
        case 12 -> Instant.ofEpochSecond(in.getLong(4), in.getInt(0)).toString();
        default -> "unreadable";
      };
    } catch (DateTimeException | ArithmeticException e) {
      return "unreadable";
    }
  }
}
