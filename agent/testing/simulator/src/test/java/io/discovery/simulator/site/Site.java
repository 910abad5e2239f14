package io.discovery.simulator.site;

import io.discovery.backend.access.AgentTokens;
import io.discovery.catalog.Command;
import io.discovery.catalog.acl.AclGrants;
import io.discovery.catalog.acl.AclPolicy;
import io.discovery.catalog.acl.AclToken;
import io.discovery.history.promises.Facts;
import io.discovery.history.promises.Limits;
import io.discovery.history.promises.Promises;
import io.discovery.raft.ReadConsistency;
import io.discovery.simulator.disk.SimulatedDisk;
import io.discovery.world.RandomSource;
import io.discovery.world.Violation;
import io.discovery.world.World;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The machines of one run, their supervisors, and the operator who maintains their tokens. */
final class Site implements AutoCloseable {
  static final long MILLI = 1_000_000;
  static final long SECOND = 1_000 * MILLI;
  static final String WEB = "web";
  static final List<String> SERVICES = List.of(WEB, "db");

  /** Most events in a second; several times those of a start of all machines. */
  private static final int MAX_EVENTS = 50_000;

  final Thread thread = Thread.currentThread();
  volatile @Nullable String outsideWaker;
  final World world;
  final List<Host> hosts = new ArrayList<>();
  final List<Host> servers;
  final List<Host> clients;
  final List<ServiceInstance> instances = new ArrayList<>();
  final boolean acls;
  final boolean serversLeave;
  final int maxUnavailable;
  final Facts facts;
  final Promises promises;
  final Observer observer;
  final RandomSource random;

  /** A machine without an agent, which has an external service. The operator works there. */
  final Host desk;

  final HostProcess operator;

  final Truth truth;

  /** How often something has happened, by its name. */
  final SortedMap<String, Long> counts = new TreeMap<>();

  /** The code on the Puppet server. */
  Puppet.Commit head = Puppet.Commit.FIRST;

  boolean hasPuppetServer = true;
  boolean restores;
  int rebuilds;
  private long withheldUntil;
  private long events;

  /** Every machine has the service web, and the last two have db. */
  Site(World world, Path directory, int serverCount, int clientCount, boolean acls) {
    ProcessCalls.requireRedirection();
    this.world = world;
    this.acls = acls;
    random = world.random();
    serversLeave = random.oneIn(3);
    maxUnavailable = random.oneIn(4) ? 2 : 1;
    int size = serverCount + clientCount;
    for (int i = 1; i <= size; i++) {
      Host host = new Host(this, i, i <= serverCount, directory);
      SERVICES
          .subList(0, i > size - 2 ? 2 : 1)
          .forEach(each -> host.instances.add(new ServiceInstance(host, each)));
      instances.addAll(host.instances);
      hosts.add(host);
    }
    servers = hosts.subList(0, serverCount);
    clients = hosts.subList(serverCount, size);
    desk = new Host(this, 99, false, directory);
    desk.instances.add(new ServiceInstance(desk, Observer.EXTERNAL));
    desk.web().runs = true;
    operator = new HostProcess(this, desk);
    facts = new Facts(world::now, servers.stream().map(each -> each.name).toList());
    facts.commit(head.id(), true);
    promises = new Promises(facts, Limits.DEFAULTS, breach -> fail(breach));
    truth = new Truth(this);
    observer = new Observer(this);
    world.log(() ->
        hosts + " acls=" + acls + " serversLeave=" + serversLeave + " limit=" + maxUnavailable);
    hosts.forEach(Host::boot);
    operator.after(SECOND, this::eachSecond);
  }

  /** Ends the run, also if a future hides the exception of its callback. */
  Violation fail(Throwable cause) {
    Violation violation =
        cause instanceof Violation own ? own : new Violation(cause.toString(), cause);
    world.after(
        0,
        () -> {
          throw violation;
        });
    return violation;
  }

  Violation fail(String what) {
    return fail(new Violation(what));
  }

  /** Releases the locks of the data directories. */
  @Override
  public void close() {
    hosts.forEach(Host::losePower);
  }

  void count(String what) {
    counts.merge(what, 1L, Long::sum);
  }

  void run(long seconds) {
    world.runUntil(world.now() + seconds * SECOND);
  }

  Host hostAt(String ip) {
    int number = Integer.parseInt(ip.substring(ip.lastIndexOf('.') + 1));
    return number == desk.number ? desk : hosts.get(number - 1);
  }

  /** The leader that holds a lease. */
  @Nullable AgentProcess leader() {
    for (Host each : servers) {
      AgentProcess server = each.agent;
      if (server != null && each.runs() && server.catalog().isCurrent(ReadConsistency.LEASE)) {
        return server;
      }
    }
    return null;
  }

  /** The agent's configuration: what a site must set, and else the defaults. */
  String configuration(Host host) {
    String all =
        """
        'node_name': '%s', 'advertise_addr': '%s', 'retry_join': [%s],
        'data_dir': '%4$s/data', 'puppet_state_dir': '%4$s/puppet'
        """
            .formatted(
                host.name,
                host.ip,
                servers.stream().map(it -> "'" + it.ip + "'").collect(Collectors.joining(",")),
                host.directory);
    String server =
        """
        , 'server': true, 'bootstrap_expect': %d, 'leave_on_terminate': %s,
        'notify': {'contacts': ['ops@example.org']},
        'external_services': [{'name': '%s', 'node': 'desk', 'address': '%s', 'port': 80,
          'checks': [{'tcp': '%4$s:80', 'interval': '10s'}]}]
        """
            .formatted(servers.size(), serversLeave, Observer.EXTERNAL, desk.ip);
    String acl =
        ", 'acl': {'enabled': true, 'default_policy': 'deny', 'tokens': {'agent': '%s', 'dns': '%s'}}"
            .formatted(host.token(AgentTokens.Kind.AGENT), host.token(AgentTokens.Kind.DNS));
    return "{" + all + (host.server ? server : "") + (acls ? acl : "") + "}";
  }

  private void eachSecond() {
    AgentProcess leader = leader();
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
    Violation.unless(
        outsideWaker == null, () -> "a thread has waited outside the simulation: " + outsideWaker);
    truth.check(leader);
    observer.recordFacts();
    Violation.unless(
        world.happened() - events < MAX_EVENTS, () -> "an agent repeats something without a pause");
    events = world.happened();
    operator.after(SECOND, this::eachSecond);
  }

  /** A token returns up to five seconds after its repair; until then, no failure can arrive. */
  boolean mayWrite(Host host) {
    AgentProcess leader = leader();
    return !acls || leader == null || hasToken(leader, host.token(AgentTokens.Kind.AGENT));
  }

  private static boolean hasToken(AgentProcess server, String token) {
    return server.catalog().published().snapshot().acl().tokens().containsKey(token);
  }

  private static void maintain(AgentProcess leader, String token, String policy, boolean revoked) {
    if (revoked == hasToken(leader, token)) {
      AclToken created =
          new AclToken(token, AclToken.hash(token), "", AclGrants.ofPolicies(policy), false, 0, 0);
      Command command = revoked ? new Command.TokenDelete(token) : new Command.TokenCreate(created);
      leader.process.step(() -> leader.catalog().submit(command));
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
        case POWERED_OFF -> host.losePower();
        case AGENT_KILLED -> Optional.ofNullable(host.agent).ifPresent(it -> it.process.end());
        case DISK_FULL -> host.disk.limitFreeSpace(0);
        default -> {}
      }
      observer.recordFacts();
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
    if (fault == Host.Fault.POWERED_OFF && !host.has(fault)) {
      if (host.reboots) {
        // A failure just before a shutdown looks like a part of it, so its time counts from here.
        facts.instance(host.name, Facts.Instance.STOPPED);
      }
      host.boot();
    } else {
      world.after(random.between(0, 2 * SECOND), host::startAgent);
      List.copyOf(host.processes).forEach(HostProcess::resume);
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
    observer.recordFacts();
    world.log(() -> "SERVICE " + instance + (instance.started ? " returns" : " dies"));
  }

  /** Copies the disks of all servers, and returns what puts the servers back on them. */
  Runnable backUp() {
    return backUp(this::outageSeconds);
  }

  /** The same, with the time for which the servers are off. */
  Runnable backUp(LongSupplier outageSeconds) {
    int of = rebuilds;
    List<SimulatedDisk> copies =
        servers.stream().map(each -> each.disk.copy(world.random())).toList();
    world.log(() -> "BACKUP");
    return () -> {
      if (of == rebuilds) {
        replaceDisks("REVERTED", outageSeconds.getAsLong());
        servers.forEach(each -> each.disk = copies.get(servers.indexOf(each)));
      }
    };
  }

  /** Replaces all servers with empty ones at the same addresses. */
  void rebuild() {
    replaceDisks("REBUILT", outageSeconds());
    rebuilds++;
    servers.forEach(Host::deleteData);
  }

  private long outageSeconds() {
    return random.between(1, 30);
  }

  private void replaceDisks(String how, long seconds) {
    count(how);
    world.log(() -> "FAULT servers " + how);
    inject(servers, Host.Fault.POWERED_OFF, seconds);
    truth.historyLost();
    observer.historyLost();
  }
}
