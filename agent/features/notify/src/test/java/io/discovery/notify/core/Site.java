package io.discovery.notify.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.Command;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.History;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.WallTimes;
import io.discovery.catalog.alerts.Risk;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.notify.part.AlertCommands;
import io.discovery.notify.part.AlertMessage;
import io.discovery.notify.part.AlertPart;
import io.discovery.notify.part.AlertState;
import io.discovery.notify.part.Incident;
import io.discovery.notify.part.Silence;
import io.discovery.rolling.part.RollingCommands;
import io.discovery.rolling.part.RollingPart;
import io.discovery.rolling.part.RollingState;
import io.discovery.rolling.part.Turn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The real state machine on virtual time, with the default times and one leader. */
final class Site {
  static final Timing TIMING = new Timing(30_000, 86_400_000, 1_200_000);
  static final List<String> CONTACTS = List.of("ops@example.lan");

  Snapshot state = History.beginning(FeatureLevel.SUPPORTED, new AlertPart(), new RollingPart());
  long now = 1_700_000_000_000L;

  /** All servers have once been down for three hours. */
  final WallTimes times = WallTimes.NONE.after(0, 3 * 3_600_000);

  final List<AlertMessage> messages = new ArrayList<>();

  /** By service; others have no port. */
  final Map<String, Integer> ports = new HashMap<>();

  Notifier notifier = new Notifier(false);
  private int taken;
  @Nullable NotifierBug bug;

  Command.Result apply(Command command) {
    assertEquals(command, History.readBack(command, new AlertPart(), new RollingPart()));
    Command.Result result = new Command.Result.Done();
    for (Command each : bug == null ? List.of(command) : bug.instead(state, command)) {
      var applied = Apply.apply(state, state.index() + 1, times.clusterTime(now), each);
      state = applied.next();
      result = applied.result();
    }
    return result;
  }

  private void register(
      String node,
      List<Service> services,
      String check,
      String service,
      boolean passing,
      String type) {
    CheckStatus status = passing ? CheckStatus.PASSING : CheckStatus.CRITICAL;
    apply(
        new Command.Register(
            Node.ofAgent(node, "", "192.0.2.1"),
            true,
            services,
            List.of(
                new Check(
                    check,
                    check,
                    status,
                    service.isEmpty() ? "" : "See wiki/" + service,
                    "refused",
                    service,
                    service,
                    List.of(),
                    type,
                    0))));
  }

  void service(String node, String name, boolean passing) {
    Service service = Service.of(name, name, ports.getOrDefault(name, 0));
    register(node, List.of(service), "check:" + name, name, passing, "tcp");
  }

  void risk(String node, Risk risk) {
    Check check =
        Samples.check(risk.checkId(), Risk.SERVICE, "ttl", CheckStatus.WARNING)
            .withResult(CheckStatus.WARNING, "text");
    apply(
        new Command.Register(
            Node.ofAgent(node, "", "192.0.2.1"),
            true,
            List.of(Service.of(Risk.SERVICE, Risk.SERVICE, 0)),
            List.of(check)));
  }

  void puppetRun(String node, boolean passing) {
    register(
        node, List.of(Service.of("agent", "agent", 0)), "puppet", "agent", passing, Check.PUPPET);
  }

  /** Declares the node's only turn, for puppetmaster, with ten minutes for a reboot. */
  void turn(String node, Turn.State wanted, boolean reboot) {
    Turn.Request request =
        new Turn.Request(
            "1", List.of("puppetmaster"), reboot, wanted, "Puppet", "version 7", 600_000, "");
    apply(
        new RollingCommands.Declare(
            node, RollingState.in(state).of(node).version(), List.of(request)));
  }

  /** Declares the turn of a Puppet run, each with a new id as the agent does. */
  void change(String node, Turn.State wanted, boolean unfinished) {
    change(node, wanted, unfinished, Turn.Assessment.NONE);
  }

  void change(String node, Turn.State wanted, boolean unfinished, Turn.Assessment assessment) {
    Turn.Run run =
        new Turn.Run(List.of(), 1, "", List.of("File[/etc/a.conf]"), unfinished, assessment);
    Turn.Request request =
        new Turn.Request(
            "" + now,
            List.of("puppetmaster"),
            false,
            wanted,
            "Puppet",
            "",
            1,
            "the reload has failed",
            run);
    apply(
        new RollingCommands.Declare(
            node, RollingState.in(state).of(node).version(), List.of(request)));
  }

  void machine(String node, boolean alive) {
    register(node, List.of(), Check.SERF_HEALTH, "", alive, "");
  }

  /** Starts an agent whose files declare these services. */
  void boot(String node, boolean passing, String... services) {
    machine(node, true);
    Stream.of(services).forEach(each -> service(node, each, passing));
    apply(new ExpectedCommands.Declare(node, List.of(services), false));
  }

  /** Replaces the leader by one that knows only the log. */
  void restartServer() {
    notifier = new Notifier(false);
  }

  void shutDown(String node) {
    apply(new Command.DeregisterNode(node));
  }

  /** Acknowledges for this many seconds; 0: without a limit. */
  void acknowledge(String name, long seconds) {
    long until = seconds == 0 ? 0 : now + 1000 * seconds;
    apply(
        new AlertCommands.Acknowledge(
            name, new Incident.Acknowledgement("ann", "known", now, until)));
  }

  /** The times are seconds from now. */
  Silence silence(Silence.Kind kind, String name, long from, long until) {
    Silence silence =
        new Silence(
            new Silence.Target(kind, name), "ann", "work", now + 1000 * from, now + 1000 * until);
    apply(new AlertCommands.AddSilence(silence, now));
    return silence;
  }

  List<String> present() {
    return notifier.presentStates().values().stream().map(PresentState::summary).toList();
  }

  void maintenance(String node, boolean on) {
    if (on) {
      register(node, List.of(), "_node_maintenance", "", false, Check.MAINTENANCE);
    } else {
      apply(new Command.DeregisterCheck(node, "_node_maintenance"));
    }
  }

  static AlertCommands.Decide decision(Snapshot basis, Decisions decisions) {
    return new AlertCommands.Decide(
        AlertState.in(basis).version(),
        decisions.open(),
        decisions.closed(),
        decisions.notifications().stream()
            .map(each -> MessageText.DEFAULT.render(each, "home", Map.of()))
            .toList(),
        decisions.settled());
  }

  /** Lets the time pass, and requires messages with exactly these subjects. */
  void expect(int seconds, String... subjects) {
    assertEquals(List.of(subjects), pass(seconds));
  }

  /** Lets the time pass, and returns the subjects of the messages since the last call. */
  List<String> pass(int seconds) {
    for (int i = 0; i < seconds; i++) {
      Decisions decisions = notifier.step(now, state, times, true, TIMING, CONTACTS);
      if (!decisions.isEmpty()) {
        AlertCommands.Decide decided = decision(state, decisions);
        apply(decided);
        messages.addAll(decided.messages());
      }
      now += 1000;
    }
    List<String> subjects =
        messages.subList(taken, messages.size()).stream().map(AlertMessage::subject).toList();
    taken = messages.size();
    return subjects;
  }
}
