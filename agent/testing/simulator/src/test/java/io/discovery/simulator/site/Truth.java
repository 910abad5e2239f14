package io.discovery.simulator.site;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.world.Violation;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Records what was true and what the catalog said, and checks that the two converge. */
final class Truth {
  /** So long a state must last, under one leader, until catalog and reports must show it. */
  private static final long SETTLE_NANOS = 120 * Site.SECOND;

  /** What the leader must say of an instance. */
  private enum Verdict {
    LISTED,
    UNLISTED,
    /** When it runs again, gossip may be faster than the new results of its checks. */
    UNLISTED_WHILE_PAUSED,
    /** It has died, but its agent cannot tell. */
    UNLISTED_OR_REPORTED,
    ANY
  }

  /** The history of one instance. */
  private static final class Timeline {
    Verdict verdict = Verdict.ANY;
    long since;
    boolean listed;
    long lastPresent = Long.MIN_VALUE;
    long lastAbsent;
    long lastWritable;

    /** The last time at which the instance or its own machine had a fault. */
    long lastFault;
  }

  private final Site site;
  private final Map<ServiceInstance, Timeline> timelines = new LinkedHashMap<>();
  private long index;
  private @Nullable AgentProcess leader;
  private long stableSince;
  private long blockedSince;

  Truth(Site site) {
    this.site = site;
    site.instances.forEach(each -> timelines.put(each, new Timeline()));
  }

  /** The old catalog stays the newest one until the servers have confirmed another. */
  void historyLost() {
    index = -1;
  }

  /** It may die again before the next {@link #check}. */
  void started(ServiceInstance instance) {
    Timeline line = Objects.requireNonNull(timelines.get(instance));
    line.since = site.world.now();
    line.lastPresent = line.since;
  }

  boolean hasHistory() {
    return index >= 0;
  }

  void committed(Snapshot state) {
    if (state.index() > index) {
      index = state.index();
      timelines.forEach((instance, line) -> {
        if (line.listed != instance.isListed(state.registry())) {
          line.listed = !line.listed;
          line.lastPresent = site.world.now();
          line.lastAbsent = site.world.now();
          site.world.log(() -> "CATALOG %d %s listed=%s".formatted(index, instance, line.listed));
        }
      });
    }
  }

  /** Whether the catalog has said so, or it was true, at some moment since then. */
  boolean held(ServiceInstance instance, boolean present, long since) {
    Timeline line = Objects.requireNonNull(timelines.get(instance));
    return instance.works() == present || (present ? line.lastPresent : line.lastAbsent) >= since;
  }

  long lastFault(ServiceInstance instance) {
    return instance.works() && instance.host.isSound() && !instance.mayBeDrained() && !site.restores
        ? Objects.requireNonNull(timelines.get(instance)).lastFault
        : site.world.now();
  }

  /** Since when one server leads, and nothing is wrong with that one. */
  long stableSince() {
    return leader != null && leader.equals(site.leader()) && leader.process.host.isSound()
        ? stableSince
        : site.world.now();
  }

  /** Called once a second. */
  void check(@Nullable AgentProcess current) {
    long now = site.world.now();
    boolean majority =
        site.servers.stream().filter(Host::isSound).count() * 2 > site.servers.size();
    stableSince = majority && !site.restores ? stableSince() : now;
    leader = current;
    boolean blocked =
        site.hosts.stream().allMatch(each -> each.has(Host.Fault.GOSSIP_BLOCKED))
            && site.clients.stream().filter(Host::isSound).count() > 1;
    if (!blocked && now - blockedSince > Site.SECOND && now - blockedSince < Site.SECOND * 60) {
      // A block that ends while the leader probes for it looks like the failure of one machine.
      timelines.values().forEach(line -> line.since = now);
    }
    blockedSince = blocked ? blockedSince : now;
    if (current != null && now - Math.max(blockedSince, stableSince) >= SETTLE_NANOS) {
      Registry registry = current.catalog().published().snapshot().registry();
      Violation.unless(
          registry.nodes().values().stream().anyMatch(SerfHealth::isWithoutGossip),
          () -> "blocked gossip is not reported");
    }
    boolean open =
        site.servers.stream()
            .noneMatch(
                each -> each.has(Host.Fault.GOSSIP_BLOCKED) || each.has(Host.Fault.PARTITIONED));
    timelines.forEach((instance, line) -> {
      line.lastPresent = line.listed || instance.works() ? now : line.lastPresent;
      line.lastAbsent = line.listed && instance.works() ? line.lastAbsent : now;
      boolean gossips = open && !instance.host.has(Host.Fault.GOSSIP_BLOCKED);
      line.lastWritable = site.mayWrite(instance.host) ? now : line.lastWritable;
      // Old data is kept for so long while rebuilt servers lack the tokens of the agents.
      boolean refused = now - line.lastWritable > 45 * Site.SECOND;
      line.lastFault = gossips && !refused ? lastFault(instance) : now;
      Verdict verdict = verdict(instance, gossips || blocked);
      if (verdict != line.verdict) {
        line.verdict = verdict;
        line.since = now;
      } else if (current != null && now - Math.max(line.since, stableSince) >= SETTLE_NANOS) {
        require(instance, line, current);
      }
    });
  }

  /**
   * @param member false if the leader may take the machine for one behind a firewall
   */
  private Verdict verdict(ServiceInstance instance, boolean member) {
    Host host = instance.host;

    if (host.agent != null && !host.serves()) {
      return Verdict.ANY;
    }
    if (!host.runs() || (host.isSound() && site.mayWrite(host) && !instance.works())) {
      return host.has(Host.Fault.PAUSED) ? Verdict.UNLISTED_WHILE_PAUSED : Verdict.UNLISTED;
    }
    if (instance.works()) {
      return host.isSound() && member && !instance.mayBeDrained() ? Verdict.LISTED : Verdict.ANY;
    }
    // Autopilot reports a server that is cut off.
    return host.server ? Verdict.ANY : Verdict.UNLISTED_OR_REPORTED;
  }

  private void require(ServiceInstance instance, Timeline line, AgentProcess current) {
    boolean reported = current.doubts(instance.host);
    String wrong =
        switch (line.verdict) {
          case LISTED ->
              !line.listed
                  ? "a healthy instance stays unlisted"
                  : reported ? "a sound machine stays reported" : "";
          case UNLISTED, UNLISTED_WHILE_PAUSED -> line.listed ? "a dead instance stays listed" : "";
          case UNLISTED_OR_REPORTED ->
              line.listed && !reported ? "outdated health is not reported" : "";
          case ANY -> "";
        };
    Violation.unless(wrong.isEmpty(), () -> wrong + ": " + instance);
    if (reported) {
      site.count("reported health");
    }
  }

  /** Without a stable leader at the end, most rules would have checked nothing. */
  void requireSettled() {
    Violation.unless(
        site.world.now() - stableSince() > SETTLE_NANOS,
        () -> "no stable leader after the last fault");
  }
}
