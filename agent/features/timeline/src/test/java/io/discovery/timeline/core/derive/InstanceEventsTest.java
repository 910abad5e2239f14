package io.discovery.timeline.core.derive;

import static io.discovery.catalog.registry.CheckStatus.CRITICAL;
import static io.discovery.catalog.registry.CheckStatus.PASSING;
import static io.discovery.catalog.registry.CheckStatus.WARNING;
import static io.discovery.timeline.core.derive.TestLog.check;
import static io.discovery.timeline.core.derive.TestLog.intervention;
import static io.discovery.timeline.core.derive.TestLog.register;
import static io.discovery.timeline.core.derive.TestLog.service;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.Expectations;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.Operation;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.intervention.Intervention;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.Event.Counts;
import io.discovery.timeline.core.EventKind;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class InstanceEventsTest {
  private static final Service WEB = service("w", "web", 1, 0);
  private final TestLog log = new TestLog(false);

  private static Command result(CheckStatus status, String output) {
    return register("n1", WEB, check("c", "w", status, output));
  }

  @Test
  void aCheckMovesItsInstanceAndKeepsItsOutput() {
    log.expect(
        result(CRITICAL, ""), "machine.joined n1 web", "instance.added n1 web w REGISTRATION");
    log.expect(result(CRITICAL, "disk\nfull\n"), "check.critical n1 web w disk full");
    log.expect(result(CRITICAL, "still full"));
    log.expect(result(PASSING, "ok"), "instance.entered n1 web w CHECK");
    log.expect(result(WARNING, "slow"), "check.warning n1 web w slow");
    log.expect(result(CRITICAL, "refused"), "instance.left n1 web w CHECK refused");
    log.expect(new Command.DeregisterService("n1", "w"), "instance.removed n1 web w REGISTRATION");
  }

  @Test
  void aMachineFailsReturnsLeavesAndIsRetired() {
    log.apply(register("n1", WEB, SerfHealth.ALIVE.check()));
    log.expect(new ExpectedCommands.Declare("n1", List.of("w"), false));
    log.expect(
        register("n1", WEB, SerfHealth.FAILED.check()),
        "machine.failed n1 web",
        "instance.left n1 web w MACHINE Agent not live or unreachable");
    log.expect(
        register("n1", WEB, SerfHealth.ALIVE.check()),
        "machine.returned n1 web",
        "instance.entered n1 web w MACHINE");
    log.expect(
        new Command.DeregisterNode("n1"),
        "machine.left n1 web MACHINE",
        "instance.left n1 web w MACHINE Absent: the machine is shut down");
    log.expect(
        new ExpectedCommands.Retire("n1", "bob"),
        "operator.action n1 web node.retire",
        "instance.removed n1 web w it is no longer expected");
  }

  @Test
  void maintenanceBeginsAndEndsOnceAcrossAReboot() {
    Check maintenance = intervention(Intervention.Kind.MAINTENANCE, "w", "bob");
    log.apply(register("n1", WEB, maintenance));
    for (Check[] afterBoot : new Check[][] {{maintenance}, {}}) {
      log.apply(new ExpectedCommands.Declare("n1", List.of("w"), false));
      log.apply(new Command.DeregisterNode("n1"));
      assertEquals(
          afterBoot.length == 0 ? List.of("maintenance.end") : List.of(),
          log.apply(register("n1", WEB, afterBoot)).stream()
              .filter(each -> each.kind() == EventKind.OPERATOR_ACTION)
              .map(Event::subject)
              .toList());
    }
  }

  @Test
  void maintenanceDrainsAndTurnsAreToldApart() {
    log.apply(register("n1", WEB));
    String by = " by bob until it is ended: kernel";
    log.expect(
        register("n1", WEB, intervention(Intervention.Kind.MAINTENANCE, "", "bob")),
        "operator.action n1 web maintenance.begin under maintenance" + by,
        "instance.left n1 web w MAINTENANCE under maintenance" + by);
    log.expect(
        new Command.DeregisterCheck("n1", Check.NODE_MAINTENANCE),
        "operator.action n1 web maintenance.end",
        "instance.entered n1 web w MAINTENANCE");
    Service drained = service("w", "web", 0, 0);
    log.expect(
        register("n1", drained, intervention(Intervention.Kind.WEIGHT, "w", Check.TURN_AUTHOR)),
        "instance.left n1 web w TURN kernel");
    log.expect(register("n1", WEB), "instance.entered n1 web w TURN");
    log.expect(
        register("n1", drained, intervention(Intervention.Kind.WEIGHT, "w", "bob")),
        "operator.action n1 web weight.begin drained" + by,
        "instance.left n1 web w DRAIN drained" + by);
  }

  @Test
  void aProtectThresholdAlsoMovesInstancesThatHaveNotChanged() {
    log.apply(result(PASSING, ""));
    log.apply(register("n2", service("w", "web", 1, 50), check("c", "w", CRITICAL, "")));
    log.expect(
        result(CRITICAL, "down"),
        "instance.failed n1 web w CHECK down",
        "instance.entered n2 web w PROTECTION");
    log.expect(
        result(PASSING, ""),
        "instance.recovered n1 web w CHECK",
        "instance.left n2 web w PROTECTION");
  }

  @Test
  void theEventsAloneGiveTheAnswersOfDnsAndTheCounts() {
    for (int seed = 0; seed < 10; seed++) {
      Random random = new Random(seed);
      boolean onlyPassing = seed % 2 == 0;
      TestLog run = new TestLog(onlyPassing);
      for (int step = 0; step < 500; step++) {
        if (random.nextInt(20) == 0) {
          var _ = run.entry(random(random), 0);
        }
        Snapshot before = run.state;
        List<Event> events = run.apply(random(random));
        for (String service : List.of("web", "db")) {
          compare(before, run.state, events, service, onlyPassing);
        }
      }
    }
  }

  private static void compare(
      Snapshot before, Snapshot after, List<Event> events, String service, boolean onlyPassing) {
    Set<String> inDns = answered(before, service, onlyPassing);
    Counts counts = counts(before, service, onlyPassing);
    for (Event each : events) {
      if (each.kind().group() == EventKind.Group.INSTANCE
          && each.service().equalsIgnoreCase(service)) {
        String name = each.node() + "/" + each.subject();
        assertTrue(each.kind() != EventKind.INSTANCE_ENTERED || inDns.add(name), each::toString);
        assertTrue(each.kind() != EventKind.INSTANCE_LEFT || inDns.remove(name), each::toString);
        assertEquals(counts(before, service, onlyPassing), each.before());
        counts = each.after();
      }
    }
    assertEquals(answered(after, service, onlyPassing), inDns);
    assertEquals(counts(after, service, onlyPassing), counts);
  }

  private static Set<String> answered(Snapshot state, String service, boolean onlyPassing) {
    List<Instance> all = state.registry().instances(service);
    return new TreeSet<>(
        all.stream()
            .filter(InstanceSelection.of(all, onlyPassing)::selects)
            .map(it -> it.node().value().name() + "/" + it.service().value().id())
            .toList());
  }

  private static Counts counts(Snapshot state, String service, boolean onlyPassing) {
    List<Instance> all = state.registry().instances(service);
    int answered = answered(state, service, onlyPassing).size();
    long kept =
        all.stream().filter(InstanceSelection.of(all, onlyPassing)::selectsForProtection).count();
    return new Counts(
        answered - (int) kept, answered, Expectations.instances(state, service).size());
  }

  private static Command random(Random random) {
    String node = pick(random, "n1", "N2", "n3");
    String id = pick(random, "a", "b");
    Service service =
        service(
            id,
            pick(random, "web", "web", "WEB", "db"),
            random.nextInt(3),
            pick(random, 0, 0, 0, 40, 80));
    Check result =
        check(
            pick(random, "c1", "c2"),
            pick(random, id, id, ""),
            pick(random, PASSING, PASSING, WARNING, CRITICAL),
            "");
    Check other =
        pick(
            random,
            pick(random, SerfHealth.values()).check(),
            intervention(pick(random, Intervention.Kind.values()), id, "bob"));
    return switch (random.nextInt(12)) {
      case 0 -> new Command.DeregisterNode(node);
      case 1 -> new Command.DeregisterService(node, id);
      case 2, 3 -> new Command.DeregisterCheck(node, pick(random, result, other).id());
      case 4 ->
          new ExpectedCommands.Declare(node, List.of(id), false, random.nextBoolean(), List.of());
      case 5 -> new ExpectedCommands.Retire(node, "bob");
      case 6 -> register(node, service, other);
      case 7 ->
          new Command.Register(
              Node.ofAgent(node, node + id, "127.0.0.1"), false, List.of(), List.of(result));
      case 8 ->
          new Command.Transaction(
              Stream.of(register("n1", service, other), register(node, service, result))
                  .map(it ->
                      new Operation(
                          new Operation.Subject.OfNode("n1"),
                          new Operation.Expected.Anything(),
                          it))
                  .toList());
      default -> register(node, service, result);
    };
  }

  @SafeVarargs
  private static <T> T pick(Random random, T... from) {
    return from[random.nextInt(from.length)];
  }
}
