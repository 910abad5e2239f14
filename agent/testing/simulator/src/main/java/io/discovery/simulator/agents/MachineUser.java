package io.discovery.simulator.agents;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.ServiceDefinition;
import io.discovery.world.RandomSource;
import io.discovery.world.World;
import java.time.Duration;
import java.util.List;

/**
 * Simulates the user of one machine, who writes and removes definition files, calls the API,
 * reports the status of checks, and interrupts the agent and its network.
 */
final class MachineUser {
  /** Files and the API use the same ids. */
  static final List<String> SERVICES = List.of("web", "db", "mail", "cache");

  private static final long MAX_PAUSE_NANOS = 800_000_000;
  private static final long MAX_DOWN_NANOS = 3_000_000_000L;
  private static final long MAX_CUT_NANOS = 8_000_000_000L;
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  private final World world;
  private final RandomSource random;
  private final SimulatedAgent agent;
  private boolean stopped;

  MachineUser(World world, SimulatedAgent agent) {
    this.world = world;
    this.agent = agent;
    random = world.random();
  }

  void scheduleNext() {
    world.after(random.between(0, MAX_PAUSE_NANOS), this::act);
  }

  void stop() {
    stopped = true;
  }

  private void act() {
    if (stopped) {
      return;
    }
    String id = random.of(SERVICES);
    switch (random.below(20)) {
      case 0, 1, 2, 3, 4 -> agent.register(definition(id));
      case 5, 6, 7, 8 -> agent.deregister(id);
      case 9, 10, 11 -> agent.file(id, definition(id));
      case 12, 13, 14 -> agent.file(id, null);
      case 15, 16 -> agent.report(checkId(id), random.of(List.of(CheckStatus.values())));
      case 17 -> agent.reload();
      case 18 -> agent.cut(random.between(0, MAX_CUT_NANOS));
      default -> agent.kill(random.between(0, MAX_DOWN_NANOS));
    }
    scheduleNext();
  }

  private static String checkId(String service) {
    return service + "-check";
  }

  private ServiceDefinition definition(String id) {
    Service service = Service.of(id, id, 80 + random.below(3), "tag-" + random.below(2));
    return new ServiceDefinition(service, random.oneIn(3) ? List.of() : List.of(check(id)));
  }

  private CheckDefinition check(String service) {
    boolean runs = random.nextBoolean();
    return new CheckDefinition(
        checkId(service),
        "answers",
        "",
        service,
        CheckStatus.CRITICAL,
        runs ? new CheckKind.Tcp("localhost", 80) : new CheckKind.Ttl(INTERVAL),
        runs ? INTERVAL : Duration.ZERO,
        runs ? INTERVAL : Duration.ZERO);
  }
}
