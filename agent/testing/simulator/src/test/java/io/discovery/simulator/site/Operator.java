package io.discovery.simulator.site;

import io.discovery.command.Response;
import io.discovery.history.promises.Facts;
import io.discovery.world.RandomSource;
import io.discovery.world.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Brings a site into its lasting states, and causes the ordinary events. Its methods block. */
final class Operator {
  /** The lasting states. */
  enum State {
    QUIET,
    HELD,
    FAILED_TURN,
    PAUSED,
    MAINTENANCE,
    SILENCED,
    INSTANCE_DOWN,
    NO_LEADER,
    NO_PUPPET_SERVER
  }

  /** The ordinary events. */
  enum Event {
    REBOOT,
    REBOOT_OF_ALL,
    POWER_LOSS,
    RESTART,
    RELOAD,
    LEAVE,
    UPGRADE,
    GOOD_COMMIT,
    BAD_COMMIT,
    REVERT,
    NOOP,
    TAGS,
    DISABLE,
    REVOCATION,
    REINSTALLATION,
    NEW_MACHINE,
    RESTORE,
    CLOCK_STEP,
    RESTART_IN_TURN,
    REBOOT_IN_TURN
  }

  private static final String SILENCE = "/v1/notify/silence/service/web";
  private static final String MAINTENANCE = "/v1/agent/service/maintenance/web?enable=";

  private final Site site;
  private final RandomSource random;
  private Puppet.Commit lastGood = Puppet.Commit.FIRST;
  private int commits;
  private Response backup = Host.NO_ANSWER;

  Operator(Site site) {
    this.site = site;
    random = site.world.random();
  }

  void pause(long leastSeconds, long mostSeconds) {
    site.operator.pause(leastSeconds * Site.SECOND, mostSeconds * Site.SECOND);
  }

  /** Returns whether the condition has come true in time. */
  boolean await(long seconds, BooleanSupplier condition) {
    for (long left = seconds; left > 0 && !condition.getAsBoolean(); left--) {
      pause(1, 1);
    }
    return condition.getAsBoolean();
  }

  /**
   * Repeats a request until an agent has accepted or refused it. A machine that was installed
   * without a Puppet server gets its agent only with the next run.
   */
  private void ask(Host host, String method, String target) {
    Violation.unless(
        await(
            2_400,
            () -> List.of(200, 400, 404).contains(host.request(method, target).join().status())),
        () -> host + " does not answer " + target);
  }

  /** Returns what ends the state. */
  Runnable enter(State state) {
    site.world.log(() -> "STATE " + state);
    Host host = random.of(site.hosts);
    backup = random.nextBoolean() ? backup : host.request("GET", "/v1/snapshot").join();
    return switch (state) {
      case QUIET -> () -> {};
      case HELD, FAILED_TURN -> {
        commit(random.of(List.of(Puppet.Effect.DIES, Puppet.Effect.CLOSES_PORT)));
        var _ = host.puppet.start(Puppet.Mode.WHOLE);
        pause(30, 60);
        if (state == State.HELD) {
          site.hosts.forEach(each -> each.puppet.start(Puppet.Mode.WHOLE));
        }
        var _ = await(600, () -> holds(state));
        yield this::revert;
      }
      case PAUSED -> {
        ask(host, "PUT", "/v1/rolling/pause");
        site.facts.condition(Facts.Condition.PAUSED, true);
        commit(Puppet.Effect.NONE);
        yield () -> {
          site.facts.condition(Facts.Condition.PAUSED, false);
          ask(host, "PUT", "/v1/rolling/resume");
        };
      }
      case MAINTENANCE -> {
        maintain(host, true);
        yield () -> maintain(host, false);
      }
      case SILENCED -> {
        site.facts.condition(Facts.Condition.SILENCED, true);
        ask(host, "PUT", SILENCE + "?reason=work");
        yield () -> {
          ask(host, "DELETE", SILENCE);
          site.facts.condition(Facts.Condition.SILENCED, false);
        };
      }
      case INSTANCE_DOWN -> {
        site.toggle(host.web());
        yield () -> site.toggle(host.web());
      }
      case NO_LEADER -> {
        site.inject(
            random.shuffled(site.servers).subList(0, site.servers.size() / 2 + 1),
            Host.Fault.POWERED_OFF,
            random.between(60, 600));
        yield () -> await(700, () -> site.leader() != null);
      }
      case NO_PUPPET_SERVER -> {
        site.hasPuppetServer = false;
        yield () -> site.hasPuppetServer = true;
      }
    };
  }

  private void maintain(Host host, boolean on) {
    while (host.web().maintenance != on) {
      pause(1, 1);
      host.web().maintenance = on;
      site.observer.recordFacts();
      host.web().maintenance = on == (host.request("PUT", MAINTENANCE + on).join().status() == 200);
    }
    pause(2, 2);
  }

  /** By the truth, because events begin and end states, too. */
  private boolean holds(State state) {
    return switch (state) {
      case QUIET -> Stream.of(State.values()).skip(1).noneMatch(this::holds);
      case HELD -> site.hosts.stream().anyMatch(each -> each.puppet.held);
      case FAILED_TURN -> site.facts.holds(Facts.Condition.FAILED_TURN);
      case PAUSED -> site.facts.holds(Facts.Condition.PAUSED);
      case MAINTENANCE -> site.hosts.stream().anyMatch(each -> each.web().maintenance);
      case SILENCED -> site.facts.holds(Facts.Condition.SILENCED);
      case INSTANCE_DOWN -> site.hosts.stream().anyMatch(each -> each.web().hasFailed());
      case NO_LEADER -> site.leader() == null;
      case NO_PUPPET_SERVER -> !site.hasPuppetServer;
    };
  }

  static String pair(Event event, State state) {
    return event + " in " + state;
  }

  /** Causes an event on a machine that runs, if it can occur there. */
  void cause(Event event) {
    List<Host> able = site.hosts.stream().filter(each -> canOccur(event, each)).toList();
    if (able.isEmpty()) {
      return;
    }
    Host host = random.of(able);
    site.world.log(() -> "EVENT " + event + " " + host);
    site.count(event.name());
    Stream.of(State.values()).filter(this::holds).forEach(each -> site.count(pair(event, each)));
    if (event != Event.RESTORE && random.nextBoolean()) {
      site.observer.work(random.of(site.hosts), Duration.ofSeconds(3));
    }
    pause(0, 1);
    switch (event) {
      case REBOOT -> reboot(List.of(host), _ -> {});
      case REBOOT_OF_ALL -> reboot(able, _ -> {});
      case POWER_LOSS ->
          site.inject(List.of(host), Host.Fault.POWERED_OFF, random.between(10, 600));
      case RESTART -> restart(host);
      case RELOAD -> signal(host, "HUP");
      case LEAVE -> leave(host, host::startAgent);
      case UPGRADE -> random.shuffled(able).forEach(this::restart);
      case GOOD_COMMIT -> commit(Puppet.Effect.NONE);
      case BAD_COMMIT -> commit(random.of(List.of(Puppet.Effect.DIES, Puppet.Effect.CLOSES_PORT)));
      case REVERT -> revert();
      case NOOP -> host.puppet.start(Puppet.Mode.NOOP);
      case TAGS -> host.puppet.start(Puppet.Mode.TAGS);
      case DISABLE -> disable(host.puppet);
      case REVOCATION ->
          site.inject(List.of(host), Host.Fault.AGENT_TOKEN_REVOKED, random.between(10, 300));
      case REINSTALLATION -> reboot(List.of(host), Host::reinstall);
      case NEW_MACHINE -> leave(host, () -> reboot(List.of(host), Host::reinstall));
      case RESTORE -> restore(host);
      case CLOCK_STEP -> {
        host.clockOffsetMillis = random.of(List.of(0L, -3_600_000L, 3_600_000L));
        host.cached.clear();
      }
      case RESTART_IN_TURN -> host.puppet.script(null);
      case REBOOT_IN_TURN ->
          host.puppet.script(() -> site.operator.step(() -> reboot(List.of(host), _ -> {})));
    }
  }

  private boolean canOccur(Event event, Host host) {
    return host.isSound()
        && switch (event) {
          case REVOCATION -> site.acls && !host.server;
          // Without a majority of the others, a server takes the cluster's data with it.
          case REINSTALLATION, NEW_MACHINE ->
              site.hasPuppetServer
                  && (!host.server
                      || (site.servers.size() > 1
                          && site.servers.stream().allMatch(Host::isSound)));
          case RESTORE -> backup.status() == 200;
          default -> true;
        };
  }

  /** In the middle of a wide rollout, a bad commit may reach as many machines as it is wide. */
  private void commit(Puppet.Effect effect) {
    boolean wide =
        site.maxUnavailable > 1
            && site.hosts.stream()
                .anyMatch(it -> it.puppet.isBusy() || !site.head.equals(it.puppet.applied));
    push(new Puppet.Commit("c" + ++commits, wide ? Puppet.Effect.NONE : effect));
  }

  void revert() {
    if (!site.head.equals(lastGood)) {
      push(lastGood);
    }
  }

  private void push(Puppet.Commit commit) {
    boolean good = commit.effect() == Puppet.Effect.NONE;
    site.world.log(() -> "COMMIT " + commit);
    site.head = commit;
    lastGood = good ? commit : lastGood;
    site.facts.commit(commit.id(), good);
    site.hosts.stream()
        .filter(_ -> random.oneIn(3))
        .forEach(each -> each.puppet.start(Puppet.Mode.WHOLE));
  }

  /** The catalog has old statuses until the agents have corrected them. */
  private void restore(Host host) {
    site.restores = true;
    site.facts.condition(Facts.Condition.DISTURBED, true);
    var _ = host.request("PUT", "/v1/snapshot", backup.body()).join();
    pause(2, 2);
    site.facts.condition(Facts.Condition.DISTURBED, false);
    site.restores = false;
  }

  private void disable(Puppet puppet) {
    puppet.disabled = true;
    site.world.after(random.between(60, 1_200) * Site.SECOND, () -> puppet.disabled = false);
  }

  private static void signal(Host host, String name) {
    Optional.ofNullable(host.agent).ifPresent(agent -> agent.signal(name));
  }

  /** The unit kills an agent that does not stop. */
  private void awaitStop(Host host, @Nullable AgentProcess agent) {
    if (agent != null && !await(90, agent.process.ended::isDone)) {
      Violation.unless(host.hasFault(), () -> "the agent of " + host + " does not stop");
      agent.process.end();
    }
  }

  private void restart(Host host) {
    AgentProcess agent = host.agent;
    signal(host, "USR1");
    awaitStop(host, agent);
    host.startAgent();
    pause(5, 20);
  }

  private void leave(Host host, Runnable then) {
    AgentProcess agent = host.agent;
    if (agent == null) {
      return;
    }
    agent.leaves = true;
    host.hasLeft = true;
    site.observer.recordFacts();
    agent.leaves = host.request("PUT", "/v1/agent/leave").join().status() == 200;
    host.hasLeft = agent.leaves;
    host.repairedAt = site.world.now();
    if (agent.leaves) {
      // That frees the slot of a failed turn, as the manual says.
      site.promises.files(host.name, "");
      host.countsAsNew = true;
      awaitStop(host, agent);
      pause(1, 120);
      then.run();
    }
  }

  private void reboot(List<Host> hosts, Consumer<Host> whileOff) {
    List<CompletableFuture<?>> off = new ArrayList<>();
    for (Host host : hosts) {
      off.add(CompletableFuture.runAsync(() -> shutDown(host, whileOff), site.operator::step));
    }
    off.forEach(CompletableFuture::join);
  }

  private void shutDown(Host host, Consumer<Host> whileOff) {
    AgentProcess agent = host.agent;
    host.processes.stream()
        .filter(each -> agent == null || !each.equals(agent.process))
        .toList()
        .forEach(HostProcess::end);
    host.instances.forEach(each -> each.runs = false);
    site.observer.recordFacts();
    pause(0, 2);
    signal(host, "TERM");
    awaitStop(host, agent);
    host.reboots = !host.hasFault();
    site.inject(List.of(host), Host.Fault.POWERED_OFF, random.between(10, 90));
    whileOff.accept(host);
  }
}
