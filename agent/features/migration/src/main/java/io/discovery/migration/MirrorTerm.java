package io.discovery.migration;

import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.Command;
import io.discovery.catalog.mirror.ConsulNode;
import io.discovery.catalog.mirror.Mirror;
import io.discovery.catalog.registry.Registry;
import io.discovery.document.LogText;
import io.discovery.migration.consul.ConsulFailure;
import io.discovery.os.Failures;
import io.discovery.runtime.WarnOnChange;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The mirror during one term of this server as the leader. One thread runs its rounds. */
final class MirrorTerm {
  private static final System.Logger LOG = System.getLogger("io.discovery.mirror");

  /**
   * How long Consul may fail before the markers say so, ms. That takes a write for each instance,
   * which an election in Consul should not cause.
   */
  private static final long OUTDATED_MILLIS = Duration.ofSeconds(10).toMillis();

  /** Most commands in flight: enough for a group commit, and clients' writes get their turn. */
  private static final int MAX_AT_ONCE = 64;

  /** A new node takes one step and its services another; further steps follow conflicts. */
  private static final int MAX_STEPS = 4;

  /** Most names of skipped services in the log. */
  private static final int NAMES_SHOWN = 5;

  private final CatalogAccess catalog;
  private final String datacenter;
  private final BooleanSupplier leads;
  private final Mirror mirror = new Mirror();
  private @Nullable MirrorSettings settings;
  private @Nullable ConsulAgents agents;
  private final WarnOnChange state = new WarnOnChange(LOG);

  /** What was last found to need no command, so that a quiet cluster is not compared each time. */
  private @Nullable Registry settledOurs;

  private @Nullable Map<String, ConsulNode> settledTheirs;

  /** When the catalog last agreed with Consul's, ms since the epoch. */
  private volatile long updatedAt;

  /**
   * @param leads whether the term still lasts
   */
  MirrorTerm(CatalogAccess catalog, String datacenter, BooleanSupplier leads) {
    this.catalog = catalog;
    this.datacenter = datacenter;
    this.leads = leads;
    // Without a time in the markers, the previous leader followed Consul to the end of its term.
    updatedAt = Mirror.summary(registry()).outdatedSince().orElse(System.currentTimeMillis());
  }

  /** Any thread. */
  long updatedAt() {
    return updatedAt;
  }

  /**
   * Reads Consul once, and writes the differences.
   *
   * @param configured null if this server has no {@code consul_mirror}
   */
  void round(@Nullable MirrorSettings configured) {
    if (!Objects.equals(configured, settings)) {
      settings = configured;
      agents = configured == null ? null : new ConsulAgents(configured, datacenter);
    }
    if (configured == null || agents == null) {
      // The key may be missing on this server only, and an election must not empty DNS.
      failed(
          "the leader's configuration has no consul_mirror; to keep mirroring, configure"
              + " consul_mirror on all servers. To remove the mirrored entries, set \"enabled\":"
              + " false in consul_mirror");
    } else if (configured.enabled()) {
      follow(agents, configured.handover());
    } else if (settle(Mirror::remove)) {
      state.log(Level.INFO, "mirror of Consul is off, and its entries are removed");
    }
  }

  @SuppressWarnings("ReferenceEquality") // what is unchanged is the same object
  private void follow(ConsulAgents from, Duration handover) {
    long begun = System.currentTimeMillis();
    Map<String, ConsulNode> theirs;
    try {
      theirs = from.read();
    } catch (ConsulFailure e) {
      failed(String.valueOf(e.getMessage()));
      return;
    }
    boolean quiet = theirs == settledTheirs && registry() == settledOurs && !mirror.isWaiting();
    settledTheirs = null;
    if (quiet || settle(ours -> mirror.follow(System.nanoTime(), ours, theirs, handover))) {
      settledTheirs = theirs;
      updatedAt = begun;
      logFollowing(from.address(), from.skipped());
    }
  }

  private void logFollowing(String address, List<String> skipped) {
    if (skipped.isEmpty()) {
      state.log(Level.INFO, "mirror follows Consul address=" + address);
      return;
    }
    String names = String.join(", ", skipped.subList(0, Math.min(skipped.size(), NAMES_SHOWN)));
    state.log(
        Level.WARNING,
        ("some services of Consul at %s are not mirrored, because Consul's API cannot look up their"
                + " names: skipped=%d services=%s; rename or deregister these services in Consul")
            .formatted(address, skipped.size(), LogText.value(names)));
  }

  private void failed(String why) {
    state.log(
        Level.WARNING,
        "mirror of Consul is not updated (mirrored services stay in the catalog): " + why);
    if (System.currentTimeMillis() - updatedAt >= OUTDATED_MILLIS) {
      settledTheirs = null;
      boolean _ = settle(ours -> Mirror.outdate(ours, updatedAt));
    }
  }

  /** Writes what the plan returns until it returns nothing. Returns whether that was reached. */
  private boolean settle(Function<Registry, List<Command>> plan) {
    for (int step = 0; step < MAX_STEPS; step++) {
      Registry ours = registry();
      List<Command> commands = plan.apply(ours);
      if (commands.isEmpty()) {
        settledOurs = ours;
        return true;
      }
      String failure = "";
      for (int from = 0; from < commands.size() && leads.getAsBoolean(); from += MAX_AT_ONCE) {
        // A refused entry must not hold up the health of the others.
        String why = write(commands.subList(from, Math.min(from + MAX_AT_ONCE, commands.size())));
        failure = failure.isEmpty() ? why : failure;
      }
      if (!leads.getAsBoolean()) {
        return false;
      }
      if (!failure.isEmpty()) {
        state.log(
            Level.WARNING,
            "the leader could not write all changes to the mirror of Consul, and will try again: "
                + failure);
        return false;
      }
    }
    return false;
  }

  /** Returns why a command has failed, or nothing. A conflict is no failure. */
  private String write(List<Command> commands) {
    List<CompletableFuture<CatalogAccess.Applied>> written = new ArrayList<>();
    commands.forEach(each -> written.add(catalog.submit(each).toCompletableFuture()));
    String failure = "";
    for (CompletableFuture<CatalogAccess.Applied> each : written) {
      try {
        if (each.join().result() instanceof Command.Result.Refused refused) {
          failure = refused.why();
        }
      } catch (CompletionException e) {
        failure = Failures.reason(e);
      }
    }
    return failure;
  }

  private Registry registry() {
    return catalog.published().snapshot().registry();
  }
}
