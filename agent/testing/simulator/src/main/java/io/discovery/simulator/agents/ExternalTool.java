package io.discovery.simulator.agents;

import io.discovery.catalog.Command;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.CommandOutcome;
import io.discovery.world.RandomSource;
import io.discovery.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Simulates another tool that writes directly to the catalog. It registers services on machines
 * without an agent. It also adds, removes and changes entries of agents, which must correct that.
 */
final class ExternalTool {
  private static final long MAX_PAUSE_NANOS = 1_500_000_000;
  private static final int MAX_REGISTRATIONS = 6;

  private final World world;
  private final RandomSource random;
  private final ServerConnection connection;
  private final ExternalRegistrations registrations;
  private final List<String> agents;
  private final List<ExternalRegistrations.Registration> own = new ArrayList<>();
  private boolean stopped;
  private long services;
  private long foreignWrites;

  /**
   * @param agents the nodes that have an agent
   */
  ExternalTool(
      World world,
      ServerConnection connection,
      ExternalRegistrations registrations,
      List<String> agents) {
    this.world = world;
    this.connection = connection;
    this.registrations = registrations;
    this.agents = agents;
    random = world.random();
  }

  void scheduleNext() {
    world.after(random.between(0, MAX_PAUSE_NANOS), this::act);
  }

  void stop() {
    stopped = true;
  }

  /** How often it has written to the data of an agent. */
  long foreignWrites() {
    return foreignWrites;
  }

  private void act() {
    if (stopped) {
      return;
    }
    if (random.nextBoolean()) {
      foreignWrites++;
      connection.submit(foreignChange(), _ -> scheduleNext());
    } else if (own.size() < MAX_REGISTRATIONS && !random.oneIn(3)) {
      register();
    } else if (!own.isEmpty()) {
      ExternalRegistrations.Registration old = own.remove(random.below(own.size()));
      registrations.removed(old);
      connection.submit(
          new Command.DeregisterService(old.node(), old.service()), _ -> scheduleNext());
    } else {
      scheduleNext();
    }
  }

  /** Every service has a new id, so that a delayed command cannot affect another service. */
  private void register() {
    ExternalRegistrations.Registration next =
        new ExternalRegistrations.Registration("printer-" + random.below(2), "queue-" + ++services);
    Service service = Service.of(next.service(), "printing", 631);
    connection.submit(
        new Command.Register(node(next.node()), true, List.of(service), List.of()),
        outcome -> {
          if (outcome instanceof CommandOutcome.Done done) {
            own.add(next);
            registrations.registered(next, done.index());
          }
          scheduleNext();
        });
  }

  /** The health that the leader reports for an agent's node; the agent must not change it. */
  private Check health() {
    CheckStatus status = random.oneIn(4) ? CheckStatus.CRITICAL : CheckStatus.PASSING;
    return new Check(Check.SERF_HEALTH, "alive", status, "", "", "", "", List.of(), "", 0);
  }

  private static Node node(String name) {
    return new Node(name, "", "10.0.2.1", new TreeMap<>(), new TreeMap<>());
  }

  private Command foreignChange() {
    String node = random.of(agents);
    String service = random.of(MachineUser.SERVICES);
    return switch (random.below(6)) {
      case 0 -> new Command.DeregisterNode(node);
      case 1, 2 -> new Command.DeregisterService(node, service);
      case 3 -> new Command.Register(node(node), true, List.of(), List.of(health()));
      default -> {
        String id = random.nextBoolean() ? service : "stray-" + random.below(3);
        yield new Command.Register(
            node(node), random.nextBoolean(), List.of(Service.of(id, id, 1)), List.of());
      }
    };
  }
}
