package io.discovery.rolling.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.Command;
import io.discovery.catalog.History;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.Weights;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.rolling.core.LocalTurn.Outcome;
import io.discovery.rolling.core.LocalTurn.Phase;
import io.discovery.rolling.part.RollingPart;
import io.discovery.rolling.part.Standby;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Three machines with an instance of web, their {@link Turns}, and the real catalog. */
final class Pool {
  static final int GRACE = 10;
  static final int TIMEOUT = 300;
  static final int FIRST_PROOF = 60;
  static final int LATER_PROOF = 10;

  private static final long SECOND = 1_000_000_000L;
  private static final long MILLIS = 1000;

  final Machine a = new Machine("a");
  final Machine b = new Machine("b");
  final Machine c = new Machine("c");

  Snapshot state = History.beginning(FeatureLevel.SUPPORTED, new RollingPart());

  /** The meta of all instances. */
  final Map<String, String> meta = new TreeMap<>();

  private long seconds = 100_000;

  Pool() {
    pass(1);
  }

  void apply(Command command) {
    state = Apply.apply(state, state.index() + 1, seconds * MILLIS, command).next();
  }

  /** Lets the time pass. Within a second, agents and catalog have exchanged all that they know. */
  void pass(int time) {
    for (int i = 0; i < time; i++) {
      seconds++;
      for (int round = 0; round < 5; round++) {
        List.of(a, b, c).forEach(Machine::step);
      }
    }
  }

  /** Lets a long time pass, in which nothing happens. */
  void skip(int time) {
    seconds += time - 1;
    pass(1);
  }

  long now() {
    return seconds * SECOND;
  }

  /** One machine. Its methods act on its latest turn. */
  final class Machine implements Observations {
    Turns turns;

    /** The status of each instance, whose service has the name {@link #service} or else its id. */
    final Map<String, CheckStatus> instances = new TreeMap<>(Map.of("web", CheckStatus.PASSING));

    CheckStatus node = CheckStatus.PASSING;
    String service = "";
    boolean answered = true;
    boolean renews = true;
    boolean measures = true;
    int checkCount = 1;
    int port = 80;
    long listensSince;
    String redirect = "";
    Connections connections = new Connections(true, List.of("peer"), Map.of());

    private final String name;
    private final Set<String> registered = new HashSet<>();
    private long measuredAt;
    private long orderedAt;
    private int orders;
    private boolean retired;

    private Machine(String name) {
      this.name = name;
      turns = new Turns(name, List.of(), false, 0);
    }

    private String id() {
      return name + orders;
    }

    private void step() {
      if (retired) {
        return;
      }
      measuredAt = measures ? now() : measuredAt;
      if (renews) {
        turns.renew(id(), now());
      }
      register();
      turns.observe(answered ? CatalogTurns.of(state, name) : null);
      turns.advance(now(), this);
      Command declaration = turns.declare();
      if (declaration != null) {
        apply(declaration);
      }
    }

    @Override
    public Connections connections(String id, long from) {
      return from < listensSince ? Connections.NONE : connections;
    }

    @Override
    public List<String> stable() {
      return instances.keySet().stream()
          .filter(id -> instances.get(id) == CheckStatus.PASSING)
          .toList();
    }

    @Override
    public @Nullable InstanceHealth health(String id) {
      CheckStatus status = id.equals(InstanceHealth.NODE) ? node : instances.get(id);
      return status == null
          ? null
          : new InstanceHealth(
              measuredAt,
              measuredAt,
              status,
              status,
              "it is " + status,
              new InstanceHealth.Traits(
                  checkCount,
                  redirect,
                  status == CheckStatus.CRITICAL && meta.containsKey(Standby.KEY),
                  port != 0));
    }

    private void register() {
      List<Service> services = new ArrayList<>();
      List<Check> checks = new ArrayList<>();
      instances.forEach((id, status) -> {
        int weight = turns.drains().containsKey(id) ? 0 : 1;
        String pool = service.isEmpty() ? id : service;
        services.add(
            Samples.withMeta(meta, Service.of(id, pool, port))
                .withWeights(new Weights(weight, weight)));
        checks.add(new Check(id, id, status, "", "", id, pool, List.of(), "tcp", 0));
        checks.add(
            new Check(
                "weight:" + id,
                "",
                CheckStatus.PASSING,
                "",
                "",
                id,
                pool,
                List.of(),
                Check.WEIGHT,
                0));
      });
      apply(new Command.Register(Node.ofAgent(name, "", "192.0.2.1"), false, services, checks));
      registered.stream()
          .filter(id -> !instances.containsKey(id))
          .forEach(id -> apply(new Command.DeregisterService(name, id)));
      registered.addAll(instances.keySet());
    }

    void retire() {
      retired = true;
      apply(new Command.DeregisterNode(name));
    }

    void set(CheckStatus status) {
      instances.replaceAll((_, _) -> status);
      pass(1);
    }

    /** Asks for the turn of a Puppet run whose catalog has that age. */
    void ask(int catalogAge, String... ids) {
      List<String> served =
          instances.keySet().stream()
              .filter(id -> instances.get(id) != CheckStatus.CRITICAL)
              .toList();
      ask(
          new Order.PuppetRun(served, catalogAge * MILLIS, false),
          ids.length == 0 ? List.of("web") : List.of(ids));
    }

    void ask(Order.PuppetRun run, List<String> ids) {
      assertEquals("", begin(ids, false, run));
    }

    /** Asks for a restart or a reboot; returns why not. */
    String restart(boolean reboot) {
      return begin(List.of("web"), reboot, null);
    }

    String begin(List<String> ids, boolean reboot, Order.@Nullable PuppetRun run) {
      Map<String, CheckStatus> before = new TreeMap<>(instances);
      before.put(InstanceHealth.NODE, node);
      Order order =
          new Order(
              name + (orders + 1),
              ids,
              run == null ? ids : List.of(),
              reboot,
              run == null ? "kim" : "Puppet",
              "",
              GRACE * MILLIS,
              TIMEOUT * MILLIS,
              seconds * MILLIS,
              new Order.Proof(before, FIRST_PROOF * MILLIS, LATER_PROOF * MILLIS),
              run);
      String refusal = turns.begin(order, now());
      if (refusal.isEmpty()) {
        orders++;
        orderedAt = now();
      }
      pass(1);
      return refusal;
    }

    void drain() {
      turns.drain(id(), now());
      pass(1);
    }

    void start() {
      turns.start(id(), now());
      assertEquals(Phase.RUNNING, phase());
    }

    /** Takes a turn of Puppet up to its first change, which needs a drain. */
    void change(String... ids) {
      ask(0, ids);
      drain();
      pass(GRACE);
      start();
    }

    void report(String digest) {
      report(
          Outcome.SUCCEEDED,
          new RunResult(
              List.copyOf(instances.keySet()), List.of(), List.of("File[a]"), digest, "", false));
    }

    void report(Outcome outcome, RunResult result) {
      turns.report(id(), outcome, result, now());
      pass(1);
    }

    void end(boolean succeeded) {
      turns.end(id(), succeeded, now());
      pass(1);
    }

    void withdraw() {
      turns.withdraw(List.of("web"), "Puppet", now());
      pass(1);
    }

    void postpone() {
      turns.postpone(id(), now());
      pass(1);
    }

    void restartAgent(boolean rebooted) {
      turns = new Turns(name, turns.all(), rebooted, now());
      turns.resume(id(), now() - orderedAt, 0);
      pass(1);
    }

    LocalTurn turn() {
      return turns.all().stream()
          .filter(it -> it.order().id().equals(id()))
          .findFirst()
          .orElseThrow();
    }

    Phase phase() {
      return turn().phase();
    }

    boolean isDrained() {
      return !turns.drains().isEmpty();
    }
  }
}
