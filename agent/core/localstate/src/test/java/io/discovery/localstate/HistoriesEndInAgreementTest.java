package io.discovery.localstate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.Versioned;
import io.discovery.fixtures.Seeds;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.ServiceDefinition;
import io.discovery.localstate.intervention.Intervention;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Random histories of definitions, results and API calls, with commands that are lost, repeated,
 * late or fail, other clients that change the catalog, and restarts. After the faults end, the
 * catalog must match the local state.
 */
class HistoriesEndInAgreementTest {

  private static final int STEPS = 150;

  /** Port of the services that other clients register; this machine never uses it. */
  private static final int FOREIGN_PORT = 1;

  @Test
  void afterFaultsEndTheCatalogMatchesTheLocalState() {
    Seeds.of("local", 600).each(seed -> new History(seed).run());
  }

  private static final class History {
    private final SplittableRandom random;
    private final SimulatedMachine m;
    private final List<Output.Submission> late = new ArrayList<>();
    private final Map<String, ServiceDefinition> apiServices = new HashMap<>();
    private final Map<String, CheckDefinition> apiChecks = new HashMap<>();
    private final Map<Intervention.Key, Intervention> interventions = new HashMap<>();
    private Snapshot before = Snapshot.EMPTY;

    /** Services and checks that a command of an earlier process may still create. */
    private final Set<String> ofEarlierProcess = new HashSet<>();

    History(long seed) {
      random = new SplittableRandom(seed);
      m = new SimulatedMachine(settings());
    }

    private Settings settings() {
      Duration settle = random.nextBoolean() ? Duration.ZERO : Duration.ofSeconds(3);
      return new Settings(SimulatedMachine.NODE, Declaration.NONE, settle, random.nextLong());
    }

    void run() {
      if (random.nextBoolean()) {
        m.boot();
      }
      for (int step = 0; step < STEPS; step++) {
        Map<String, Check> checks = m.view.checks();
        boolean measuring = step();
        if (!measuring) {
          unchangedChecksKeepTheirState(checks, m.view.checks());
        }
      }
      quiet();
      onlyOthersDiffer();
      rest(70); // together with the time before, longer than the interval of full comparisons
      agree();
    }

    /** Applies one event. Returns whether it may have changed the status of an unchanged check. */
    private boolean step() {
      switch (random.nextInt(15)) {
        case 0, 1 -> m.file("f" + random.nextInt(4), declaration());
        case 2 -> m.remove("f" + random.nextInt(4));
        case 3 -> register();
        case 4 -> deregister();
        case 5 -> {
          return endARun();
        }
        case 6 -> {
          m.take(new Input.Report(m.ticket(), id("c"), status(), "said " + random.nextInt(3)));
          return true;
        }
        case 7 -> {
          m.pass(random.nextLong(20 * SimulatedMachine.SECOND));
          return true;
        }
        case 8 -> changeExternally();
        case 9 -> {
          m.observe();
          return true; // the first view restores results from the catalog
        }
        case 10 -> m.take(new Input.CatalogEntry(before.index(), node(before)));
        case 11 -> {
          before = m.catalog;
          if (random.nextInt(4) == 0) {
            restart();
            return true;
          }
        }
        case 12 -> {
          intervene();
          return true;
        }
        default -> settleOne();
      }
      return false;
    }

    private static Optional<NodeEntry> node(Snapshot snapshot) {
      return snapshot.registry().node(SimulatedMachine.NAME);
    }

    private String id(String prefix) {
      return prefix + random.nextInt(5);
    }

    private CheckStatus status() {
      return List.of(CheckStatus.values()).get(random.nextInt(3));
    }

    private CheckDefinition check(String serviceId) {
      return switch (random.nextInt(3)) {
        case 0 -> SimulatedMachine.ttl(id("c"), serviceId);
        case 1 -> SimulatedMachine.tcp(id("c"), serviceId);
        default -> SimulatedMachine.script(id("c"), serviceId);
      };
    }

    private ServiceDefinition service() {
      String id = id("s");
      CheckDefinition[] checks = new CheckDefinition[random.nextInt(3)];
      for (int i = 0; i < checks.length; i++) {
        checks[i] = check(id);
      }
      ServiceDefinition plain = SimulatedMachine.service(id, checks);
      Service service = Service.of(id, id("name"), 80 + random.nextInt(3), id("tag"));
      return new ServiceDefinition(service, plain.checks());
    }

    private Declaration declaration() {
      List<CheckDefinition> checks =
          random.nextBoolean() ? List.of() : List.of(check(random.nextInt(4) == 0 ? "" : id("s")));
      return new Declaration(random.nextInt(4) == 0 ? List.of() : List.of(service()), checks);
    }

    private void register() {
      if (random.nextBoolean()) {
        m.take(new Input.Register(m.ticket(), service(), random.nextBoolean()));
      } else {
        m.take(new Input.RegisterCheck(m.ticket(), check(id("s"))));
      }
      keep();
    }

    private void deregister() {
      if (random.nextBoolean()) {
        m.take(new Input.DeregisterService(m.ticket(), id("s")));
      } else {
        m.take(new Input.DeregisterCheck(m.ticket(), id("c")));
      }
      keep();
    }

    private void intervene() {
      List<Intervention.Kind> kinds = List.of(Intervention.Kind.values());
      Intervention.Key key = new Intervention.Key(kinds.get(random.nextInt(2)), id("s"));
      if (random.nextInt(3) == 0) {
        m.take(new Input.EndIntervention(m.ticket(), key));
      } else {
        long until = random.nextBoolean() ? Intervention.NO_EXPIRY : 1 + random.nextInt(30_000);
        m.take(
            new Input.Intervene(
                m.ticket(), new Intervention(key, random.nextInt(3), "", "al", 1, until)));
      }
      keep();
    }

    /** Updates the stored registrations as the agent does on disk. */
    private void keep() {
      for (Output.Storing change : m.stored) {
        switch (change) {
          case Output.Storing.PutService put ->
              apiServices.put(put.service().service().id(), put.service());
          case Output.Storing.PutCheck put -> apiChecks.put(put.check().id(), put.check());
          case Output.Storing.DropService drop -> apiServices.remove(drop.id());
          case Output.Storing.DropCheck drop -> apiChecks.remove(drop.id());
          case Output.Storing.PutIntervention put ->
              interventions.put(put.intervention().key(), put.intervention());
          case Output.Storing.DropIntervention drop -> interventions.remove(drop.key());
        }
      }
      m.stored.clear();
    }

    private void restart() {
      keep();
      late.addAll(m.submitted);
      late.forEach(each -> ofEarlierProcess.addAll(ids(each.command())));
      m.submitted.clear();
      m.running.clear();
      m.state = new LocalState(settings());
      if (random.nextBoolean()) {
        m.observe();
      }
      m.take(
          new Input.Restored(
              List.copyOf(apiServices.values()),
              List.copyOf(apiChecks.values()),
              List.copyOf(interventions.values()),
              1 + random.nextInt(60_000)));
      m.take(new Input.FilesInEffect(new TreeMap<>(m.files)));
      m.observe();
    }

    private static Set<String> ids(Command command) {
      Set<String> ids = new HashSet<>();
      if (command instanceof Command.Register register) {
        register.services().forEach(each -> ids.add(each.id()));
        register.checks().forEach(each -> ids.add(each.id()));
      }
      return ids;
    }

    private boolean endARun() {
      if (m.running.isEmpty()) {
        return false;
      }
      List<Output.Run> runs = List.copyOf(m.running.values());
      Output.Run run = runs.get(random.nextInt(runs.size()));
      m.running.remove(run.number());
      if (random.nextInt(5) > 0) {
        m.take(new Input.Finished(run.number(), status(), "out " + random.nextInt(3)));
      }
      return true;
    }

    /** Another client changes the catalog. */
    private void changeExternally() {
      Service foreign = Service.of(id("s"), id("name"), FOREIGN_PORT);
      m.apply(
          switch (random.nextInt(4)) {
            case 0 -> new Command.DeregisterNode(SimulatedMachine.NAME);
            case 1 -> new Command.DeregisterService(SimulatedMachine.NAME, id("s"));
            case 2 -> new Command.DeregisterCheck(SimulatedMachine.NAME, id("c"));
            default ->
                new Command.Register(SimulatedMachine.NODE, true, List.of(foreign), List.of());
          });
    }

    /** Settles one command in a random way. */
    private void settleOne() {
      if (!late.isEmpty() && random.nextInt(3) == 0) {
        m.apply(late.removeFirst().command());
      }
      if (m.submitted.isEmpty()) {
        return;
      }
      Output.Submission next = m.submitted.remove();
      switch (random.nextInt(6)) {
        case 0 -> fails(next.number());
        case 1 -> {
          late.add(next);
          fails(next.number());
        }
        case 2 -> late.add(next);
        case 3 -> m.apply(next.command());
        default -> {
          CommandOutcome outcome = m.outcome(m.apply(next.command()));
          if (random.nextBoolean()) {
            m.observe();
          }
          m.take(new Input.Settled(next.number(), outcome));
          m.take(new Input.Settled(next.number(), outcome));
        }
      }
    }

    private void fails(long number) {
      m.take(new Input.Settled(number, new CommandOutcome.Failed("indeterminate")));
    }

    private void unchangedChecksKeepTheirState(Map<String, Check> was, Map<String, Check> is) {
      was.forEach((id, check) -> {
        Check now = is.get(id);
        if (now != null && now.definitionDigest() == check.definitionDigest()) {
          assertEquals(check.status(), now.status(), id);
          assertEquals(check.output(), now.output(), id);
        }
      });
    }

    private void quiet() {
      late.forEach(command -> m.apply(command.command()));
      keep();
      m.take(new Input.Restored(List.of(), List.of()));
      m.take(new Input.FilesInEffect(new TreeMap<>(m.files)));
      m.observe();
      rest(52); // ends before the next full comparison
    }

    /**
     * All declared items are in the catalog. Other entries may exist only if another client or an
     * earlier process wrote them.
     */
    private void onlyOthersDiffer() {
      NodeEntry entry = node(m.catalog).orElseThrow();
      m.view.services().forEach((id, each) -> assertEquals(each, value(entry.services(), id)));
      m.view
          .checks()
          .forEach((id, each) ->
              assertEquals(each.storedAt(m.catalog.featureLevel()), value(entry.checks(), id)));
      entry
          .services()
          .forEach((id, each) ->
              assertTrue(
                  m.view.services().containsKey(id)
                      || each.value().port() == FOREIGN_PORT
                      || ofEarlierProcess.contains(id),
                  id));
      entry
          .checks()
          .keySet()
          .forEach(id ->
              assertTrue(m.view.checks().containsKey(id) || ofEarlierProcess.contains(id), id));
    }

    private static <T> @Nullable T value(Map<String, Versioned<T>> all, String id) {
      Versioned<T> found = all.get(id);
      return found == null ? null : found.value();
    }

    private void rest(int seconds) {
      for (int second = 0; second < seconds; second++) {
        m.commit();
        List.copyOf(m.running.values())
            .forEach(run -> m.ends(run.check().id(), CheckStatus.PASSING, "calm"));
        m.pass(SimulatedMachine.SECOND);
      }
    }

    private void agree() {
      NodeEntry entry = node(m.catalog).orElseThrow();
      TreeMap<String, Service> services = new TreeMap<>();
      entry.services().forEach((id, service) -> services.put(id, service.value()));
      TreeMap<String, Check> checks = new TreeMap<>();
      entry.checks().forEach((id, check) -> checks.put(id, check.value()));
      assertEquals(m.view.services(), services);
      TreeMap<String, Check> local = new TreeMap<>(m.view.checks());
      local.replaceAll((_, check) -> check.storedAt(m.catalog.featureLevel()));
      assertEquals(local, checks);
      assertEquals(SimulatedMachine.NODE, entry.node().value());
      int commands = m.commands;
      rest(130);
      assertEquals(commands, m.commands, "an idle machine must send no commands");
      assertEquals(Collections.emptyList(), List.copyOf(m.submitted));
    }
  }
}
