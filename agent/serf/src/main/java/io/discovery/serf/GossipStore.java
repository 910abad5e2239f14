package io.discovery.serf;

import io.discovery.catalog.GossipKeys;
import io.discovery.document.DocumentException;
import io.discovery.document.Fields;
import io.discovery.document.JsonDocument;
import io.discovery.document.Position;
import io.discovery.document.Problems;
import io.discovery.document.Value;
import io.discovery.document.ValueJson;
import io.discovery.gossip.GossipSnapshot;
import io.discovery.gossip.keys.Key;
import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Endpoint;
import io.discovery.os.FileFailure;
import io.discovery.os.HostPort;
import io.discovery.os.PrivateFile;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Stores what a member needs after a restart: its keys, in the same file and format as Serf and
 * Consul, and the addresses of other members. Its methods block; one thread at a time may use it.
 */
final class GossipStore {
  private static final System.Logger LOG = System.getLogger("io.discovery.gossip");

  private static final String KEYRING = "local.keyring";
  private static final String HISTORY = "keyring-history";
  private static final String MEMBERS = "members.json";
  private static final String ADDRESSES = "addresses";
  private static final String MANAGED = "managed.keyring";

  private final Path directory;

  /**
   * @param data data directory of the agent
   */
  GossipStore(Path data) {
    directory = data.resolve("serf");
  }

  /**
   * Returns the stored keys, or null if there is no such file.
   *
   * @throws IOException with the file and the remedy if the file cannot be used
   */
  @Nullable Keyring keyring() throws IOException {
    Path file = directory.resolve(KEYRING);
    if (!Files.exists(file)) {
      return null;
    }
    try {
      List<Key> keys = new ArrayList<>();
      if (read(file) instanceof Value.Arr list) {
        for (Value item : list.items()) {
          keys.add(new Key(item instanceof Value.Text text ? text.text() : ""));
        }
      }
      if (keys.isEmpty()) {
        throw new IOException("the file contains no key");
      }
      return new Keyring(keys);
    } catch (IOException | DocumentException | IllegalArgumentException e) {
      throw new IOException(
          "the gossip keys in "
              + file
              + " cannot be used: "
              + FileFailure.why(e)
              + "; correct the file, or remove it to start with the key in \"encrypt\"",
          e);
    }
  }

  /** Returns the keyrings of the earlier runs. Fails like {@link #keyring}. */
  KeyringHistory history(String configured) throws IOException {
    Keyring inUse = Objects.requireNonNullElse(keyring(), Keyring.NONE);
    Path file = directory.resolve(HISTORY);
    try {
      if (Files.exists(file)) {
        return KeyringHistory.decode(Files.readString(file), inUse);
      }
    } catch (IOException | IllegalArgumentException e) {
      warnUnreadable(
          file, "the agent keeps its stored gossip keys even if \"encrypt\" has changed");
    }
    return KeyringHistory.assumed(inUse, configured, Files.exists(directory.resolve(MEMBERS)));
  }

  /**
   * Returns the stored members, or none if they cannot be read: the other members have the same
   * data.
   */
  StoredMembers members() {
    Path file = directory.resolve(MEMBERS);
    if (!Files.exists(file)) {
      return StoredMembers.NOTHING;
    }
    Problems problems = new Problems(file.toString());
    try {
      if (read(file) instanceof Value.Obj stored) {
        Fields fields = Fields.of(stored, problems);
        GossipSnapshot snapshot =
            new GossipSnapshot(
                fields.integer("incarnation", 0, 0, Long.MAX_VALUE),
                fields.integer("time", 0, 0, Long.MAX_VALUE),
                fields.integer("event_time", 0, 0, Long.MAX_VALUE),
                fields.integer("query_time", 0, 0, Long.MAX_VALUE),
                endpoints(fields, "members"));
        return new StoredMembers(
            snapshot,
            fields.textList("joins"),
            fields.textList("servers"),
            fields.integer("moved_at", 0, 0, Long.MAX_VALUE),
            endpoints(fields, "former_members"),
            fields.textList("former_servers"));
      }
    } catch (IOException | DocumentException | IllegalArgumentException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          ("cannot read the saved addresses of members from %s (%s); if this agent does not"
                  + " rejoin, put a member's address in retry_join")
              .formatted(file, FileFailure.why(e)));
    }
    return StoredMembers.NOTHING;
  }

  /** Returns when the members were stored, ms since the epoch; 0 if that is unknown. */
  long membersStoredAt() {
    return directory.resolve(MEMBERS).toFile().lastModified();
  }

  /** Returns the stored {@link KnownAddresses#snapshot}, as far as it can be read. */
  Map<InetAddress, Long> addresses() {
    Path file = directory.resolve(ADDRESSES);
    Map<InetAddress, Long> found = new HashMap<>();
    try {
      for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
        int space = Math.max(0, line.indexOf(' '));
        found.put(
            InetAddress.ofLiteral(line.substring(0, space)),
            Long.parseLong(line.substring(space + 1)));
      }
    } catch (IOException | IllegalArgumentException e) {
      warnUnreadable(
          file,
          "the agent no longer recognizes the addresses of former members; they must be admitted"
              + " again like new members");
    }
    return found;
  }

  /** Returns the stored keys of the servers; none if they cannot be read. */
  GossipKeys managedKeys() {
    Path file = directory.resolve(MANAGED);
    try {
      return Files.exists(file) ? GossipKeys.decode(Files.readAllBytes(file)) : GossipKeys.NONE;
    } catch (IOException | IllegalArgumentException e) {
      warnUnreadable(file, "the agent fetches the gossip keys from a server");
      return GossipKeys.NONE;
    }
  }

  private static void warnUnreadable(Path file, String consequence) {
    LOG.log(
        System.Logger.Level.WARNING,
        "the file %s is damaged or unreadable, so %s".formatted(file, consequence));
  }

  private static Value read(Path file) throws IOException, DocumentException {
    return JsonDocument.read(file.toString(), Files.readAllBytes(file));
  }

  private static List<Endpoint> endpoints(Fields fields, String key) {
    return fields.textList(key).stream().map(GossipStore::endpoint).toList();
  }

  private static Endpoint endpoint(String text) {
    HostPort at = HostPort.of(text);
    return new Endpoint(InetAddress.ofLiteral(at.host()), at.port());
  }

  /** Stores the keys. */
  void store(Keyring keyring) throws IOException {
    write(KEYRING, list(keyring.keys().stream().map(Key::base64).toList()) + "\n");
  }

  /** Stores the history and its current keys. A crash between the steps loses no keyring. */
  void store(KeyringHistory history) throws IOException {
    if (!history.current().equals(Objects.requireNonNullElse(keyring(), Keyring.NONE))) {
      write(HISTORY, history.encode(/* inUse= */ false));
      if (history.current().encrypts()) {
        store(history.current());
      } else {
        Files.delete(directory.resolve(KEYRING));
      }
    }
    write(HISTORY, history.encode(/* inUse= */ true));
  }

  /** Stores the keys of the servers. */
  void store(GossipKeys keys) throws IOException {
    write(MANAGED, new String(keys.encode(), StandardCharsets.US_ASCII));
  }

  /** Stores the known addresses, one in each line. */
  void store(Map<InetAddress, Long> addresses) throws IOException {
    StringBuilder text = new StringBuilder();
    addresses.forEach((address, expiry) ->
        text.append(address.getHostAddress()).append(' ').append(expiry).append('\n'));
    write(ADDRESSES, text.toString());
  }

  /** Stores the members. */
  void store(StoredMembers members) throws IOException {
    GossipSnapshot now = members.snapshot();
    write(
        MEMBERS,
        ("{\"incarnation\": %d, \"time\": %d, \"event_time\": %d, \"query_time\": %d,"
                + " \"members\": %s, \"joins\": %s, \"servers\": %s, \"moved_at\": %d,"
                + " \"former_members\": %s, \"former_servers\": %s}\n")
            .formatted(
                now.incarnation(),
                now.time(),
                now.eventTime(),
                now.queryTime(),
                list(now.others().stream().map(Endpoint::toString).toList()),
                list(members.joins()),
                list(members.servers()),
                members.movedAt(),
                list(members.former().stream().map(Endpoint::toString).toList()),
                list(members.formerServers())));
  }

  private static String list(Collection<String> texts) {
    return texts.stream()
        .map(each -> "\n  " + ValueJson.spaced(new Value.Text(new Position(1, 1), each)))
        .collect(Collectors.joining(",", "[", "\n]"));
  }

  /** Replaces the file atomically; no other user may read it. */
  private void write(String name, String content) throws IOException {
    if (!Files.isDirectory(directory)) {
      PrivateFile.createDirectories(directory);
    }
    PrivateFile.replace(directory.resolve(name), content.getBytes(StandardCharsets.UTF_8));
  }
}
