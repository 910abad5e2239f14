package io.discovery.migration.verbs;

import io.discovery.command.ApiException;
import io.discovery.command.JsonValues;
import io.discovery.document.Position;
import io.discovery.document.Value;
import io.discovery.gossip.wire.MalformedMessage;
import io.discovery.gossip.wire.MessagePackValues;
import io.discovery.os.FileFailure;
import io.discovery.snapshots.archive.ArchiveCorruption;
import io.discovery.snapshots.archive.ArchiveOrigin;
import io.discovery.snapshots.archive.ArchiveReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
                + " was not saved by Consul; for discovery's own use `discovery snapshot"
                + " restore`.");
      }
      return new ConsulSnapshot().records(new MessagePackValues(content.toByteArray()));
    } catch (ArchiveCorruption e) {
      throw new ApiException(file + ": " + e.getMessage());
    } catch (IOException e) {
      throw new ApiException("Cannot read the snapshot: " + FileFailure.why(e));
    } catch (MalformedMessage e) {
      throw new ApiException(
          "The state in %s cannot be read: %s. Restore it in Consul, and import with -from."
              .formatted(file, e.getMessage()));
    }
  }

  private ConsulState records(MessagePackValues in) throws MalformedMessage {
    Object _ = in.next();
    while (in.hasNext()) {
      int type = in.nextByte();
      Object record = in.next();
      Value value = json("", record);
      switch (type) {
        case REGISTRATION -> registration(value);
        case KEY -> state.keys.add(key(record, value));
        case SESSION -> state.sessions.add(value);
        case QUERY -> state.queries.add(value);
        case TOKEN -> state.tokens.add(value);
        case POLICY -> state.policies.add(value);
        case ROLE -> state.roles.add(value);
        case LEGACY_TOKEN -> state.unsupported(AclImport.LEGACY, JsonValues.text(value, "Name"));
        case INTENTION -> state.unsupported(ConsulState.INTENTIONS, intention(value));
        case CONFIG_ENTRY -> state.unsupported(ConsulState.CONFIG_ENTRIES, "");
        case AUTH_METHOD ->
            state.unsupported(ConsulState.AUTH_METHODS, JsonValues.text(value, "Name"));
        default -> {
          if (type > LAST_KNOWN) {
            state.unsupported("records that Consul 1.8 does not have", "type " + type);
          }
        }
      }
    }
    return state;
  }

  static String intention(Value of) {
    return JsonValues.text(of, "SourceName") + " to " + JsonValues.text(of, "DestinationName");
  }

  /** There is one record for a node, and one for each of its services and checks. */
  private void registration(Value of) {
    ConsulState.Machine machine =
        state.nodes.computeIfAbsent(
            JsonValues.text(of, "Node"),
            _ ->
                new ConsulState.Machine(
                    JsonEntries.with(of, "Meta", JsonValues.member(of, "NodeMeta"))));
    if (JsonValues.member(of, "Service") instanceof Value.Obj service) {
      machine.services().add(service);
    }
    if (JsonValues.member(of, "Check") instanceof Value.Obj check) {
      machine.checks().add(check);
    }
  }

  private static Value key(@Nullable Object record, Value value) {
    byte[] bytes =
        record instanceof Map<?, ?> map && map.get("Value") instanceof byte[] raw
            ? raw
            : new byte[0];
    return JsonEntries.with(
        value, "Value", JsonEntries.text(Base64.getEncoder().encodeToString(bytes)));
  }

  private static Value json(String name, @Nullable Object value) {
    Position at = Position.START;
    return switch (value) {
      case null -> new Value.Null(at);
      case Boolean flag -> new Value.Bool(at, flag);
      case Long flags when name.equals("Flags") -> new Value.Num(at, Long.toUnsignedString(flags));
      case Number number -> new Value.Num(at, number.toString());
      case byte[] raw -> JsonEntries.text(new String(raw, StandardCharsets.UTF_8));
      case List<?> list -> new Value.Arr(at, list.stream().map(each -> json("", each)).toList());
      case Map<?, ?> map -> {
        LinkedHashMap<String, Value.Member> members = new LinkedHashMap<>();
        map.forEach(
            (key, each) -> {
              boolean time = key.equals("ExpirationTime") && map.containsKey("AccessorID");
              Value member =
                  time && each instanceof byte[] raw
                      ? JsonEntries.text(time(raw))
                      : json(key.toString(), each);
              members.put(key.toString(), new Value.Member(at, member));
            });
        yield new Value.Obj(at, members);
      }
      default -> throw new IllegalArgumentException("no value of MessagePack: " + value.getClass());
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
