package io.discovery.serf;

import io.discovery.catalog.GossipKeys;
import io.discovery.gossip.Input;
import io.discovery.gossip.Member;
import io.discovery.gossip.keys.Key;
import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Endpoint;
import io.discovery.serf.GossipAccess.KeyManagement;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The source of this member's keys: the operator, or else the servers. Thread-safe. */
public final class GossipEncryption {
  private static final System.Logger LOG = System.getLogger("io.discovery.gossip");

  /** Number of servers that a member joins after it has missed a key; one answer is enough. */
  private static final int REJOINS = 3;

  private final GossipSettings settings;
  private final GossipStore store;
  private final BackgroundWriter writer;
  private final GossipEvents events;
  private volatile KeyManagement management = KeyManagement.OFF;
  private volatile GossipKeys keys = GossipKeys.NONE;
  private @Nullable GossipThread thread;

  GossipEncryption(
      GossipSettings settings, GossipStore store, BackgroundWriter writer, GossipEvents events) {
    this.settings = settings;
    this.store = store;
    this.writer = writer;
    this.events = events;
  }

  /** Returns a random key for {@link GossipKeys#rotateTo}. */
  public static String newKey() {
    byte[] key = new byte[GossipKeys.KEY_BYTES];
    new SecureRandom().nextBytes(key);
    return Base64.getEncoder().encodeToString(key);
  }

  /** Reads the stored keys. Blocks. */
  Codec open(KeyManagement wanted) throws IOException {
    Keyring own = keyring();
    Codec codec =
        new Codec(
            own, settings.encryption().verifyIncoming(), settings.encryption().verifyOutgoing());
    if (!own.encrypts() && wanted != KeyManagement.OFF) {
      management = wanted;
      keys = settings.encryption().kept() ? store.managedKeys() : GossipKeys.NONE;
      codec.use(keys);
    }
    return codec;
  }

  /** Returns the keys that belong to the configured one. */
  private Keyring keyring() throws IOException {
    String configured = settings.encryption().key();
    if (!settings.encryption().kept()) {
      return configured.isEmpty() ? Keyring.NONE : new Keyring(List.of(new Key(configured)));
    }
    KeyringHistory before = store.history(configured);
    KeyringHistory now = before.startedWith(configured);
    Keyring keyring = now.current();
    if (keyring.encrypts() || now.entries().size() > 1) {
      writer.write(now);
    }
    if (before.current().encrypts() && !keyring.equals(before.current())) {
      LOG.log(
          System.Logger.Level.WARNING,
          "\"encrypt\" has changed, so the gossip keys of the last run are not used; they return"
              + " with the previous value. To replace the key of a running cluster, use `discovery"
              + " keyring`");
    }
    if (keyring.encrypts()
        && (configured.isEmpty() || !keyring.keys().contains(new Key(configured)))) {
      LOG.log(
          System.Logger.Level.WARNING,
          "gossip uses the keys in serf/local.keyring of the data directory, and \"encrypt\" is not"
              + " one of them; set it to the key in use, or remove that file and restart the"
              + " agent");
    }
    return keyring;
  }

  synchronized void started(GossipThread running) {
    thread = running;
  }

  /** Returns who manages the keys. It is known once gossip has started. */
  public KeyManagement management() {
    return management;
  }

  /** Whether this member uses the keys of the servers. */
  public boolean isManaged() {
    return management != KeyManagement.OFF;
  }

  /** Returns the tags of this member. */
  Map<String, String> tags() {
    return isManaged() ? Tags.withManagedKeys(settings.tags()) : settings.tags();
  }

  /** Returns the keys of the servers that are in use. */
  public GossipKeys keys() {
    return keys;
  }

  /** Uses and stores keys of the servers if they are newer than those in use. */
  public synchronized void offer(GossipKeys offered) {
    if (offered.version() > keys.version()) {
      replace(keys, offered);
    }
  }

  /**
   * Uses and stores keys of the servers if the expected ones are still in use. They may be older,
   * after the cluster was rebuilt.
   */
  public synchronized void replace(GossipKeys expected, GossipKeys next) {
    GossipThread running = thread;
    if (!isManaged()
        || running == null
        || !keys.equals(expected)
        || keys.equals(next)
        || !running.use(next)) {
      return;
    }
    keys = next;
    LOG.log(System.Logger.Level.INFO, "gossip keys in use " + next);
    if (!expected.accepts(next.primary())) {
      rejoin(running);
    }
    if (settings.encryption().kept()) {
      writer.write(next);
    }
  }

  /** This member could not read the others, so each side may consider the other failed. */
  private void rejoin(GossipThread running) {
    List<Endpoint> servers =
        events.members().stream()
            .filter(each ->
                Tags.isServer(each)
                    && each.status() != Member.Status.LEFT
                    && !each.name().equals(settings.node()))
            .map(Member::endpoint)
            .limit(REJOINS)
            .toList();
    boolean _ = running.post(new Input.Join(events.nextId(), servers, false));
  }
}
