package io.discovery.simulator.answers;

import io.discovery.backend.access.AccessMode;
import io.discovery.simulator.world.RandomSource;
import io.discovery.simulator.world.World;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;

/** One run: ten minutes of overlapping faults, and the time in which the site must recover. */
final class SiteRun {
  private static final long WARM_UP_SECONDS = 70;
  private static final long FAULT_SECONDS = 600;
  private static final long RECOVERY_SECONDS = 230;
  static final long SECONDS = WARM_UP_SECONDS + FAULT_SECONDS + RECOVERY_SECONDS;

  private final Site site;
  private final RandomSource random;
  private long left = FAULT_SECONDS;

  SiteRun(World world, AccessMode mode) {
    random = world.random();
    site = new Site(world, mode, random.oneIn(4) ? 1 : 3, 3 + random.below(3), random.oneIn(3));
  }

  /** Returns what has happened, or throws a {@link Violation}. */
  SortedMap<String, Long> run() {
    // Each run has few kinds of faults, so that these meet often.
    return runWith(random.shuffled(List.copyOf(kinds().values())).subList(0, 2 + random.below(5)));
  }

  SortedMap<String, Long> runWithOnly(String kind) {
    return runWith(List.of(Objects.requireNonNull(kinds().get(kind))));
  }

  private SortedMap<String, Long> runWith(List<Runnable> kinds) {
    int gap = random.of(List.of(20, 60, 120));
    site.run(WARM_UP_SECONDS);
    for (; left > 0; left--) {
      if (random.oneIn(gap)) {
        site.world.after(random.between(0, Site.SECOND - 1), random.of(kinds));
      }
      for (ServiceInstance each : site.instances) {
        if (random.oneIn(each.started ? 300 : 120)) {
          site.toggle(each);
        }
      }
      site.run(1);
    }
    site.run(RECOVERY_SECONDS);
    site.truth.requireSettled();
    return site.counts;
  }

  private Map<String, Runnable> kinds() {
    Map<String, Runnable> kinds = new LinkedHashMap<>();
    for (Host.Fault fault : Host.Fault.values()) {
      List<Host> among =
          switch (fault) {
            case DISK_FULL, DISK_HANGS -> site.servers;
            case SMALL_MTU -> site.clients;
            case AGENT_TOKEN_REVOKED, DNS_TOKEN_REVOKED -> site.acls ? site.clients : List.of();
            default -> site.hosts;
          };
      if (!among.isEmpty()) {
        kinds.put(fault.name(), () -> site.inject(some(among), fault, seconds()));
      }
    }
    kinds.put("NO_GOSSIP", () -> site.inject(site.hosts, Host.Fault.GOSSIP_BLOCKED, seconds()));
    kinds.put(
        "NO_LEADER",
        () ->
            site.inject(
                random.shuffled(site.servers).subList(0, site.servers.size() / 2 + 1),
                Host.Fault.POWERED_OFF,
                seconds()));
    kinds.put("RESTARTED", () -> site.inject(some(site.hosts), Host.Fault.AGENT_KILLED, 1));
    kinds.put(
        "LINK_CUT", () -> site.cut(random.of(site.hosts), random.of(site.servers), seconds()));
    kinds.put("REVERTED", () -> site.world.after(seconds() * Site.SECOND, site.backUp()));
    kinds.put("REBUILT", site::rebuild);
    return kinds;
  }

  private List<Host> some(List<Host> among) {
    return random.shuffled(among).subList(0, random.oneIn(3) ? 1 + random.below(among.size()) : 1);
  }

  /** Short faults test the transitions, and long ones the reports. */
  private long seconds() {
    return Math.min(left, random.nextBoolean() ? random.between(1, 30) : random.between(30, 300));
  }
}
