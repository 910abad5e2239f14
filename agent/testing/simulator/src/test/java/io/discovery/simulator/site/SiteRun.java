package io.discovery.simulator.site;

import io.discovery.history.promises.Facts;
import io.discovery.os.Failures;
import io.discovery.rolling.part.RollingState;
import io.discovery.world.RandomSource;
import io.discovery.world.Violation;
import io.discovery.world.World;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * One run. Some begin with ten minutes of overlapping faults. Then the site goes through lasting
 * states, with ordinary events in each. In the end it must become quiet without help.
 */
final class SiteRun implements AutoCloseable {
  private static final long WARM_UP_SECONDS = 120;
  private static final long FAULT_SECONDS = 600;
  private static final long RECOVERY_SECONDS = 230;

  /** Beyond the time of a rollout, and that of a flapping instance. */
  private static final long SETTLE_SECONDS = 6_000;

  private static final int STATES = 4;

  final Site site;
  private final Operator operator;
  private final RandomSource random;
  private List<Operator.Event> events = List.of(Operator.Event.values());
  private long left = FAULT_SECONDS;

  SiteRun(World world, Path directory) {
    random = world.random();
    site =
        new Site(world, directory, random.oneIn(4) ? 1 : 3, 2 + random.below(2), random.oneIn(3));
    operator = new Operator(site);
  }

  /** Throws a {@link Violation}. */
  void run() {
    // Each run has few kinds of faults, so that these meet often.
    List<Runnable> kinds =
        random.shuffled(List.copyOf(kinds().values())).subList(0, 2 + random.below(5));
    site.run(WARM_UP_SECONDS);
    if (random.nextBoolean()) {
      disturb(kinds);
    }
    live();
  }

  /** Runs only the faults or the events of that name; all events if it is empty. */
  void runWithOnly(String kind) {
    site.run(WARM_UP_SECONDS);
    Runnable fault = kinds().get(kind);
    if (fault == null) {
      events = kind.isEmpty() ? events : List.of(Operator.Event.valueOf(kind));
      live();
    } else {
      disturb(List.of(fault));
    }
  }

  private void disturb(List<Runnable> kinds) {
    int gap = random.of(List.of(20, 60, 120));
    site.facts.condition(Facts.Condition.DISTURBED, true);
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
    site.instances.forEach(each -> each.started = true);
    site.facts.condition(Facts.Condition.DISTURBED, false);
  }

  private void live() {
    CompletableFuture<?> over = CompletableFuture.runAsync(this::operate, site.operator::step);
    var _ =
        over.exceptionally(e -> {
          throw site.fail(Failures.rootCause(e));
        });
    do {
      site.run(1);
    } while (!over.isDone());
    site.run(1);
  }

  private void operate() {
    for (int i = 0; i < STATES; i++) {
      Runnable end = operator.enter(random.of(List.of(Operator.State.values())));
      for (int count = 2 + random.below(6); count > 0; count--) {
        operator.pause(5, random.oneIn(5) ? 500 : 100);
        if (random.oneIn(8)) {
          site.observer.setExternal(false);
        }
        operator.cause(random.of(events));
      }
      operator.pause(60, 240);
      end.run();
      site.observer.setExternal(true);
    }
    operator.revert();

    site.hosts.forEach(each -> each.clockOffsetMillis = 0);
    operator.pause(RECOVERY_SECONDS, RECOVERY_SECONDS);
    // Most runs do not wait for the regular runs of Puppet, because nothing happens meanwhile.
    if (!random.oneIn(4)) {
      site.hosts.forEach(each -> each.puppet.start(Puppet.Mode.WHOLE));
    }
    Violation.unless(operator.await(SETTLE_SECONDS, () -> unsettled().isEmpty()), this::unsettled);
  }

  private String unsettled() {
    AgentProcess leader = site.leader();
    if (leader == null) {
      return "the site remains without a leader";
    }
    for (Host each : site.hosts) {
      if (!each.isSound() || !site.head.equals(each.puppet.applied) || !each.web().works()) {
        return each + " remains behind or down";
      }
    }
    for (var each : RollingState.in(leader.catalog().published().snapshot()).nodes().values()) {
      // Nothing repeats the restart of a script, so that one stays due.
      if (each.turns().stream()
          .anyMatch(it -> it.state().holds() || (it.isChange() && it.state().isOpen()))) {
        return "a turn remains open on " + each.node();
      }
    }
    return site.observer.incidents.isEmpty() ? "" : "no end of " + site.observer.incidents.values();
  }

  @Override
  public void close() {
    site.close();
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
