package io.discovery.simulator.site;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.command.Response;
import io.discovery.fleet.FleetJson;
import io.discovery.history.promises.Facts;
import io.discovery.history.promises.Limits;
import io.discovery.history.promises.Promises;
import io.discovery.notify.part.AlertMessage;
import io.discovery.os.HostPort;
import io.discovery.world.Violation;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Gives the checker of the promises the facts of a site, and what its users see. */
final class Observer {
  /** The name of the external service. */
  static final String EXTERNAL = "printer";

  private static final Duration VIEWS = Duration.ofSeconds(20);
  private static final long SETTLE_NANOS = Limits.DEFAULTS.dns().toNanos();

  /** A check notices a recovery within its interval, and the grace period follows the grant. */
  private static final long DRAIN_NANOS = 25 * Site.SECOND;

  private record Report(String status, String headline) {}

  private record Overview(Report report) {}

  /** The last message of each incident that has not ended. */
  final Map<String, String> incidents = new TreeMap<>();

  /** The commands for a turn that have begun, and have not ended by themselves. */
  int openCommands;

  private final Site site;
  private final Promises promises;
  private final Map<Host, Long> lastSound = new HashMap<>();
  private final Map<Host, Long> lastOut = new HashMap<>();

  /** The machines that were shut down, and that no leader has seen since. */
  private final Set<Host> unseen = new HashSet<>();

  private long lastLeft;
  private long lastDisturbance;
  private long lastToggle;
  private boolean mayReturn;

  Observer(Site site) {
    this.site = site;
    promises = site.promises;
    site.operator.every(VIEWS, this::look);
  }

  void recordFacts() {
    long now = site.world.now();
    for (Host host : site.hosts) {
      boolean failed = host.hasFault() && !host.reboots;
      site.facts.agent(
          host.name,
          failed ? Facts.Agent.FAILED : host.serves() ? Facts.Agent.RUNS : Facts.Agent.STOPPED);
      site.facts.instance(host.name, state(host.web(), failed));
      excuseUnseen(host, failed);
      if (!host.web().hasFailed() || !host.isSound()) {
        lastSound.put(host, now);
      }
      Puppet.Commit applied = host.puppet.applied;
      if (host.countsAsNew
          && applied != null
          && host.serves()
          && !host.hasLeft
          && host.web().responds()) {
        host.countsAsNew = false;
        promises.files(host.name, applied.id());
      }
      if (!host.web().works() || !host.puppet.announced) {
        lastOut.put(host, now);
      }
      if (host.server && !host.serves() && (site.serversLeave || host.hasLeft || applied == null)) {
        lastLeft = now;
      }
    }
    boolean lacksVoter =
        site.facts.holds(Facts.Condition.NO_QUORUM) || now - lastLeft < SETTLE_NANOS;
    site.facts.condition(
        Facts.Condition.NO_QUORUM,
        lacksVoter && site.leader() == null && site.servers.stream().anyMatch(Host::hasFault));
    site.facts.condition(
        Facts.Condition.FAILED_TURN,
        site.hosts.stream().anyMatch(it -> it.puppet.unproved && !it.puppet.isBusy()));
    site.facts.condition(
        Facts.Condition.NO_PUPPET,
        !site.hasPuppetServer || site.hosts.stream().anyMatch(it -> it.puppet.disabled));
    if (site.facts.holds(Facts.Condition.DISTURBED) || site.leader() == null) {
      lastDisturbance = now;
    }
  }

  /** A machine that boots and fails while there is no leader seems to have stayed off. */
  private void excuseUnseen(Host host, boolean failed) {
    if (host.reboots) {
      unseen.add(host);
    } else if (host.serves() && site.leader() != null) {
      unseen.remove(host);
    } else if (failed && unseen.contains(host)) {
      promises.unjudgedAlarm();
    }
  }

  private static Facts.Instance state(ServiceInstance web, boolean hostHasFailed) {
    if (web.host.hasLeft && web.hasFailed()) {
      return Facts.Instance.STOPPED;
    }
    if (web.maintenance) {
      return Facts.Instance.MAINTENANCE;
    }
    if (web.hasFailed() || (hostHasFailed && !web.runs)) {
      return Facts.Instance.FAILED;
    }
    return web.runs ? Facts.Instance.WORKS : Facts.Instance.STOPPED;
  }

  void answered(Host resolver, BitSet hosts) {
    Set<String> names = new HashSet<>();
    for (Host each : site.hosts) {
      if (hosts.get(each.number)) {
        names.add(each.name);
        each.puppet.announced |= each.web().works();
      }
      // The facts know only the turns of commits.
      if (each.puppet.restartsWithoutCommit() && each.web().works()) {
        recordFacts();
        names.add(each.name);
      }
    }
    promises.answer(resolver.name, names);
  }

  void received(AlertMessage message) {
    site.world.log(() -> "MAIL " + message.subject());
    site.count("mail");
    recordFacts();
    // An outage of db, which the facts do not know, has updates until its machines are back.
    boolean ofDb =
        (message.subject() + incidents.get(message.incident())).contains("nobody answers for db");
    if (message.severity().equals("ok") || message.isNotice()) {
      incidents.remove(message.incident());
    } else {
      // An incident about the leader has no service. It is on one server's disk, and ends with it.
      if (!message.services().isEmpty()) {
        incidents.put(message.incident(), message.subject());
      }
      if (!ofDb && isJudged(message)) {
        promises.alarm(message.subject());
      } else if (message.services().contains("web")) {
        promises.unjudgedAlarm();
      }
    }
    // The incident of a machine also lists web, but says nothing about that of the service.
    mayReturn &= !message.subject().contains("] web");
    if (incidents.isEmpty() && !mayReturn) {
      promises.recovery();
    }
  }

  /** The open incidents may never end, or return with a backup and go on without a message. */
  void historyLost() {
    mayReturn |= !incidents.isEmpty();
    incidents.clear();
  }

  private boolean isJudged(AlertMessage message) {
    boolean ofKilledTurn = message.subject().contains("the turn of") && openCommands > 0;
    boolean ofScript =
        message.subject().contains(" for 2h") && site.counts.containsKey("postponed");
    boolean ofClocks =
        message.subject().contains("clocks")
            && site.counts.containsKey(Operator.Event.CLOCK_STEP.name());
    boolean ofVoters =
        message.subject().contains("voters")
            && site.servers.stream()
                .anyMatch(it ->
                    it.hasLeft
                        || site.world.now() - it.repairedAt < 2 * SETTLE_NANOS
                        || !it.isSound());
    // The facts are those of one service, and know neither clocks nor a server that is away.
    return !ofKilledTurn
        && !ofScript
        && !ofClocks
        && !ofVoters
        && !message.services().equals(List.of(EXTERNAL));
  }

  /** The budget: a working instance begins its turn only while few others are unavailable. */
  void turnBegins(Host host, boolean repairs) {
    site.count("turn");
    // An instance that was out of service at its grant has needed no slot.
    if (repairs || wasOut(host, 0)) {
      return;
    }
    List<Host> unavailable = site.hosts.stream().filter(this::isUnavailable).toList();
    if (unavailable.size() >= site.maxUnavailable) {
      throw site.fail("%s begins a turn while %s are unavailable".formatted(host, unavailable));
    }
  }

  /** Whether the instance was out of service so shortly before the grant of the present turn. */
  boolean wasOut(Host host, long nanos) {
    return site.world.now() - lastOut.getOrDefault(host, 0L) < nanos + DRAIN_NANOS;
  }

  private boolean isUnavailable(Host host) {
    long since = Math.max(lastDisturbance, lastSound.getOrDefault(host, 0L));
    return host.puppet.restarts || site.world.now() - since > SETTLE_NANOS;
  }

  void setExternal(boolean works) {
    if (site.desk.web().started != works) {
      site.toggle(site.desk.web());
      lastToggle = site.world.now();
    }
  }

  private void look() {
    recordFacts();
    promises.deadlines();
    AgentProcess leader = site.leader();
    Host host = site.random.of(site.hosts);
    if (leader == null || site.facts.holds(Facts.Condition.DISTURBED) || !host.isSound()) {
      return;
    }
    Snapshot state = leader.catalog().published().snapshot();
    if (site.world.now() - Math.max(lastDisturbance, lastToggle) > 2 * SETTLE_NANOS) {
      boolean passes =
          state.registry().instances(EXTERNAL).stream()
              .anyMatch(it -> it.status() == CheckStatus.PASSING);
      Violation.unless(passes == site.desk.web().works(), () -> "the external check is outdated");
    }
    read(
        host,
        "/v1/status/peers",
        it ->
            promises.voters(
                it.list(String.class).stream()
                    .map(peer -> site.hostAt(HostPort.of(peer).host()).name)
                    .collect(Collectors.toSet())));
    // A machine whose token is revoked is not down, and is reported once it has something to write.
    if (site.hosts.stream().noneMatch(it -> it.has(Host.Fault.AGENT_TOKEN_REVOKED))) {
      read(
          host,
          "/v1/overview",
          it ->
              promises.summary(
                  "status", it.as(Overview.class).report().status().equals("passing")));
    }
    read(
        host,
        "/v1/fleet/puppet",
        it -> it.as(FleetJson.Versions.class).machines().forEach(this::judge));
  }

  /** A run that is not over, or was killed, has written no summary. */
  private void judge(FleetJson.MachineVersion shown) {
    for (Host each : site.hosts) {
      if (each.name.equals(shown.node()) && !each.puppet.isBusy() && !each.puppet.unproved) {
        promises.version("fleet", each.name, shown.version().equals(site.head.id()));
      }
    }
  }

  private void read(Host host, String target, Consumer<Response> judge) {
    var _ =
        host.request("GET", target)
            .thenAccept(answer -> {
              if (answer.status() == 200) {
                site.operator.after(0, () -> judge.accept(answer));
              }
            });
  }

  /** A program that holds a lock by a session, and writes without a pause for a moment. */
  void work(Host host, Duration time) {
    site.operator.step(() -> {
      long end = site.world.now() + time.toNanos();
      Response created = call(host, "/v1/session/create", "{\"TTL\": \"30s\"}");
      if (created.status() != 200) {
        return;
      }
      String session = created.as(Session.class).id();
      String lock = "/v1/kv/" + session + "?acquire=" + session;
      while (site.world.now() < end && call(host, lock, "").isTrue()) {
        site.operator.pause(0, 10 * Site.MILLI);
      }
      var _ = call(host, "/v1/session/renew/" + session, "");
      var _ = host.request("DELETE", "/v1/kv/" + session);
    });
  }

  private record Session(String id) {}

  private Response call(Host host, String target, String body) {
    Response answer = host.request("PUT", target, body.getBytes(StandardCharsets.UTF_8)).join();
    site.count("client's request");
    if (answer.status() != 200 || answer.text().equals("false")) {
      recordFacts();
      promises.clientError(host.name, answer.status() + " " + answer.text());
    }
    return answer;
  }
}
