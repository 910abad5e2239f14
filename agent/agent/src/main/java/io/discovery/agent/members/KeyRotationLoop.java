package io.discovery.agent.members;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.Command;
import io.discovery.catalog.GossipKeys;
import io.discovery.catalog.leader.KeyRotation;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.gossip.Member;
import io.discovery.os.Enforcement;
import io.discovery.os.FileFailure;
import io.discovery.os.PrivateFile;
import io.discovery.raft.ReadConsistency;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.Threads;
import io.discovery.runtime.WarnOnChange;
import io.discovery.serf.Gossip;
import io.discovery.serf.GossipAccess;
import io.discovery.serf.GossipEncryption;
import io.discovery.serf.Tags;
import io.discovery.server.ConfirmedLeadership;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Puts the replicated gossip keys in use on a server, and runs {@link KeyRotation}, on a thread of
 * its own.
 */
public final class KeyRotationLoop implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.discovery.members");

  /** Interval between two steps: a fraction of the shortest phase of a rotation. */
  private static final Duration STEP = Duration.ofMillis(250);

  /**
   * Time without a leader after which client agents are sent to other servers, ns: longer than an
   * election.
   */
  private static final long ISOLATED_NANOS = 2_000_000_000L;

  /** Limit of members that a warning names. */
  private static final int MAX_NAMED = 10;

  private final ConfirmedLeadership leadership;
  private final CatalogAccess catalog;
  private final Gossip gossip;
  private final KeyDistributor distributor;
  private final Enforcement enforcement;
  private final Supplier<String> revoked;
  private final Path file;
  private final KeyRotation rotation;
  private final Loop loop = Scheduler.SYSTEM.loop("gossip-keys", this::run);

  /** The revocations at the time when this server last began a rotation, and those in the file. */
  private volatile String handled;

  private String stored = "";
  private CompletableFuture<?> pending = CompletableFuture.completedFuture(true);
  private long leaderSeenAt = System.nanoTime();
  private final WarnOnChange problem = new WarnOnChange(LOG);

  /**
   * Creates it once gossip has started. Blocks.
   *
   * @param revoked returns a digest of the certificates that this server refuses
   * @param data data directory of the agent
   */
  public KeyRotationLoop(
      ConfirmedLeadership leadership,
      Gossip gossip,
      KeyDistributor distributor,
      Enforcement enforcement,
      Supplier<String> revoked,
      Path data)
      throws IOException {
    this.leadership = leadership;
    this.gossip = gossip;
    this.distributor = distributor;
    this.enforcement = enforcement;
    this.revoked = revoked;
    catalog = leadership.catalog();
    file = data.resolve("revocations-handled");
    rotation = new KeyRotation(gossip.encryption().management() == GossipAccess.KeyManagement.ON);
    handled =
        Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : revoked.get();
  }

  /** Starts the thread. */
  public void start() {
    loop.wake();
  }

  private Duration run() {
    try {
      step(System.nanoTime());
      store();
    } catch (IOException | RuntimeException e) {
      problem.warn(
          "a step of the gossip key rotation failed and will be retried: " + FileFailure.why(e));
    }
    return STEP;
  }

  private void step(long now) {
    PublishedState published = catalog.published();
    GossipKeys keys = published.snapshot().gossipKeys();
    leaderSeenAt = published.knownLeader() ? now : leaderSeenAt;
    distributor.publish(now - leaderSeenAt > ISOLATED_NANOS);
    gossip.encryption().offer(keys);
    String digest = revoked.get();
    List<String> unsupported =
        keys.phase() == GossipKeys.Phase.INSTALLING ? unsupported() : List.of();
    KeyRotation.Action action =
        rotation.step(
            now,
            new KeyRotation.Input(
                keys,
                leadership.leads(published),
                enforcement.isEnforcing(),
                unsupported.isEmpty(),
                !digest.equals(handled)));
    if (!pending.isDone()
        || !published.knownLeader()
        || published.snapshot().featureLevel() < FeatureLevel.ACCESS_CONTROL) {
      return;
    }
    GossipKeys used = gossip.encryption().keys();
    if (used.version() > keys.version()) {
      // This server lags behind, or has the keys of a cluster that was replaced.
      pending =
          catalog
              .current(ReadConsistency.LEASE)
              .thenRunAsync(
                  () ->
                      gossip
                          .encryption()
                          .replace(used, catalog.published().snapshot().gossipKeys()),
                  Threads.SHARED)
              .toCompletableFuture();
      return;
    }
    long millis = System.currentTimeMillis();
    switch (action) {
      case NONE -> {}
      case ROTATE -> submit(keys, keys.rotateTo(GossipEncryption.newKey(), millis), digest);
      case REMOVE -> submit(keys, keys.rotateTo("", millis), digest);
      case ADVANCE -> submit(keys, keys.advance(millis), handled);
      case BLOCKED ->
          problem.warn(
              "gossip is not encrypted yet, because these members do not fetch the gossip key from"
                  + " the servers: "
                  + unsupported
                  + "; upgrade them and give them a certificate, or stop them");
    }
  }

  private List<String> unsupported() {
    return gossip.members().stream()
        .filter(each -> each.status() == Member.Status.ALIVE && !Tags.hasManagedKeys(each))
        .map(Member::name)
        .limit(MAX_NAMED)
        .toList();
  }

  /** After a failure or a conflict, a later step decides again. */
  private void submit(GossipKeys before, GossipKeys next, String handledThen) {
    pending =
        catalog
            .submit(new Command.GossipKeysSet(before.version(), next))
            .thenAccept(applied -> {
              if (applied.result() instanceof Command.Result.Done) {
                handled = handledThen;
              }
            })
            .toCompletableFuture();
  }

  private void store() throws IOException {
    String now = handled;
    if (!now.equals(stored)) {
      PrivateFile.replace(file, now.getBytes(StandardCharsets.ISO_8859_1));
      stored = now;
    }
  }

  @Override
  public void close() {
    loop.close();
  }
}
