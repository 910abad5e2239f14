package io.discovery.simulator.answers;

import io.discovery.backend.access.AccessConfig;
import io.discovery.backend.access.AccessMode;
import io.discovery.backend.access.AgentTokens;
import io.discovery.catalog.Command;
import io.discovery.catalog.acl.AclGrants;
import io.discovery.catalog.acl.AclPolicy;
import io.discovery.catalog.acl.AclToken;
import io.discovery.raft.ReadConsistency;
import io.discovery.simulator.Violation;
import io.discovery.simulator.disk.SimulatedDisk;
import io.discovery.simulator.world.RandomSource;
import io.discovery.simulator.world.World;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The machines of one run, their supervisors, and the operator who maintains their tokens. */
final class Site {
  static final long MILLI = 1_000_000;
  static final long SECOND = 1_000 * MILLI;
  static final List<String> SERVICES = List.of("web", "db");

  /** Most events in a second; several times those of a start of all machines. */
  private static final int MAX_EVENTS = 10_000;

  /** The trace takes the place of the agent's log. The field keeps the logger and its level. */
  private static final Logger AGENT_LOG = Logger.getLogger("io.discovery");

  static {
    AGENT_LOG.setLevel(Level.OFF);
  }

  final World world;
  final List<Host> hosts = new ArrayList<>();
  final List<Host> servers;
  final List<Host> clients;
  final List<ServiceInstance> instances = new ArrayList<>();
  final boolean acls;
  final AccessMode mode;
  final Truth truth;

  /** How often something has happened, by its name. */
  final SortedMap<String, Long> counts = new TreeMap<>();

  UUID cluster;
  private long withheldUntil;
  private long events;
  private final RandomSource random;

  /** Every machine has the service web, and the last two have db. */
  Site(World world, AccessMode mode, int serverCount, int clientCount, boolean acls) {
    this.world = world;
    this.mode = mode;
    this.acls = acls;
    random = world.random();
    cluster = newId();
    int size = serverCount + clientCount;
    for (int i = 1; i <= size; i++) {
      Host host = new Host(i, i <= serverCount, newId(), new SimulatedDisk(world.random()));
      SERVICES
          .subList(0, i > size - 2 ? 2 : 1)
          .forEach(each -> host.instances.add(new ServiceInstance(host, each)));
      instances.addAll(host.instances);
      hosts.add(host);
    }
    servers = hosts.subList(0, serverCount);
    clients = hosts.subList(serverCount, size);
    truth = new Truth(this);
    world.log(() -> hosts + " acls=" + acls);
    hosts.forEach(this::startSoon);
    world.after(SECOND, this::eachSecond);
  }

  private UUID newId() {
    return new UUID(random.between(1, Long.MAX_VALUE - 1), random.between(1, Long.MAX_VALUE - 1));
  }

  void count(String what) {
    counts.merge(what, 1L, Long::sum);
  }

  void run(long seconds) {
    world.runUntil(world.now() + seconds * SECOND);
  }

  Host serverAt(String address) {
    return servers.stream().filter(each -> each.address.equals(address)).findFirst().orElseThrow();
  }

  Host server(UUID id) {
    for (Host each : servers) {
      if (each.id.equals(id)) {
        return each;
      }
    }
    throw new Violation("no server has the id " + id);
  }

  /** The leader that holds a lease. */
  @Nullable ServerAgent leader() {
    for (Host each : servers) {
      if (each.runs()
          && each.process instanceof ServerAgent server
          && server.catalog.isCurrent(ReadConsistency.LEASE)) {
        return server;
      }
    }
    return null;
  }

  AccessConfig access(Host host) {
    Map<AgentTokens.Kind, String> tokens =
        acls
            ? Map.of(
                AgentTokens.Kind.AGENT,
                host.token(AgentTokens.Kind.AGENT),
                AgentTokens.Kind.DNS,
                host.token(AgentTokens.Kind.DNS))
            : Map.of();
    return new AccessConfig(
        true,
        Set.of(),
        List.of(),
        Set.of(),
        Set.of(),
        Set.of(),
        AccessConfig.MAX_STALE,
        new AccessConfig.Acl(acls, false, false, false, "", tokens),
        null);
  }

  private void eachSecond() {
    ServerAgent leader = leader();
    if (acls && leader != null && world.now() % (5 * SECOND) == 0) {
      for (Host each : hosts) {
        maintain(
            leader,
            each.token(AgentTokens.Kind.DNS),
            AclPolicy.READ_ONLY_ID,
            each.has(Host.Fault.DNS_TOKEN_REVOKED));
        maintain(
            leader,
            each.token(AgentTokens.Kind.AGENT),
            AclPolicy.MANAGEMENT_ID,
            each.has(Host.Fault.AGENT_TOKEN_REVOKED) || world.now() < withheldUntil);
      }
    }
    truth.check(leader);
    Violation.unless(
        world.happened() - events < MAX_EVENTS, () -> "an agent repeats something without a pause");
    events = world.happened();
    world.after(SECOND, this::eachSecond);
  }

  /** A token returns up to five seconds after its repair; until then, no failure can arrive. */
  boolean mayWrite(Host host) {
    ServerAgent leader = leader();
    return !acls || leader == null || hasToken(leader, host.token(AgentTokens.Kind.AGENT));
  }

  private static boolean hasToken(ServerAgent server, String token) {
    return server.catalog.published().snapshot().acl().tokens().containsKey(token);
  }

  private static void maintain(ServerAgent leader, String token, String policy, boolean revoked) {
    if (revoked == hasToken(leader, token)) {
      var _ =
          leader.catalog.submit(
              revoked
                  ? new Command.TokenDelete(token)
                  : new Command.TokenCreate(
                      new AclToken(
                          token,
                          AclToken.hash(token),
                          "",
                          AclGrants.ofPolicies(policy),
                          false,
                          0,
                          0)));
    }
  }

  /** The operator is late with the tokens, which is no fault of the machines. */
  void withholdAgentTokens(long seconds) {
    withheldUntil = world.now() + seconds * SECOND;
  }

  /** Gives the machines a fault for some time. */
  void inject(List<Host> affected, Host.Fault fault, long seconds) {
    count(fault.name());
    for (Host host : affected) {
      world.log(() -> "FAULT %s %s for %d s".formatted(host.name, fault, seconds));
      host.add(fault);
      switch (fault) {
        case POWERED_OFF, AGENT_KILLED -> stop(host);
        case DISK_FULL -> host.disk.limitFreeSpace(0);
        default -> {}
      }
      world.after(seconds * SECOND, () -> repair(host, fault));
    }
  }

  private void repair(Host host, Host.Fault fault) {
    world.log(() -> "REPAIR " + host.name + " " + fault);
    host.remove(fault);
    host.repairedAt = world.now();
    if (!host.has(Host.Fault.DISK_FULL)) {
      host.disk.removeSpaceLimit();
    }
    if (host.process == null) {
      startSoon(host);
    } else {
      host.process.process().resume();
    }
  }

  /** Blocks the server port between two machines. */
  void cut(Host one, Host other, long seconds) {
    world.log(() -> "FAULT %s cut from %s for %d s".formatted(one.name, other.name, seconds));
    one.cutFrom.add(other);
    world.after(
        seconds * SECOND,
        () -> {
          one.cutFrom.remove(other);
          one.repairedAt = world.now();
        });
  }

  void toggle(ServiceInstance instance) {
    instance.started = !instance.started;
    world.log(() -> "SERVICE " + instance + (instance.started ? " returns" : " dies"));
  }

  /** Copies the disks of all servers, and returns what puts the servers back on them. */
  Runnable backUp() {
    return backUp(this::outageSeconds);
  }

  /** The same, with the time for which the servers are off. */
  Runnable backUp(LongSupplier outageSeconds) {
    UUID of = cluster;
    List<SimulatedDisk> copies =
        servers.stream().map(each -> each.disk.copy(world.random())).toList();
    world.log(() -> "BACKUP");
    return () -> {
      if (of.equals(cluster)) {
        replaceDisks("REVERTED", outageSeconds.getAsLong());
        servers.forEach(each -> each.disk = copies.get(servers.indexOf(each)));
      }
    };
  }

  /** Replaces all servers with empty ones at the same addresses. */
  void rebuild() {
    replaceDisks("REBUILT", outageSeconds());
    cluster = newId();
    for (Host each : servers) {
      each.id = newId();
      each.disk = new SimulatedDisk(world.random());
    }
  }

  private long outageSeconds() {
    return random.between(1, 30);
  }

  private void replaceDisks(String how, long seconds) {
    count(how);
    world.log(() -> "FAULT servers " + how);
    inject(servers, Host.Fault.POWERED_OFF, seconds);
    truth.historyLost();
  }

  private void stop(Host host) {
    if (host.process != null) {
      host.process.process().end();
      host.process = null;
    }
    if (host.has(Host.Fault.POWERED_OFF)) {
      var _ = host.disk.losePower();
    }
  }

  private void startSoon(Host host) {
    world.after(random.between(0, 2 * SECOND), () -> start(host));
  }

  private void start(Host host) {
    if (host.process != null
        || Stream.of(
                Host.Fault.POWERED_OFF,
                Host.Fault.AGENT_KILLED,
                Host.Fault.PAUSED,
                Host.Fault.DISK_FULL)
            .anyMatch(host::has)) {
      return;
    }
    HostProcess process = new HostProcess(this, host);
    process.log(() -> "starts");
    try {
      host.process = host.server ? new ServerAgent(process) : new ClientAgent(process);
    } catch (IOException e) {
      throw new Violation(host + " does not start", e);
    }
  }
}
