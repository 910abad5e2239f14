package io.discovery.localstate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.fixtures.Seeds;
import io.discovery.localstate.checkpoint.Resumption;
import io.discovery.localstate.definition.AnnouncePolicy;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.ServiceDefinition;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Random histories of files that appear and disappear, Puppet runs, restarts of the agent, and lost
 * or slow commands. In each of them, a new service is not answered too early, is answered in
 * limited time, and is never held back once it is answered.
 */
@Tag("slow")
class AnnouncementHistoriesTest {
  private static final int HISTORIES = 300;
  private static final int STEPS = 200;
  private static final String[] IDS = {"s0", "s1", "s2", "s3"};

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void everyServiceIsAnsweredNeitherTooEarlyNorTooLate(boolean runHangsAtTheEnd) {
    AtomicInteger waited = new AtomicInteger();
    new Seeds(0, HISTORIES).each(seed -> waited.addAndGet(new History(seed).run(runHangsAtTheEnd)));
    assertTrue(waited.get() > HISTORIES, "too few services had to wait: " + waited);
  }

  /** Checks the test itself: it must detect a service that is answered too early. */
  @Test
  void theTestDetectsAServiceThatIsAnsweredTooEarly() {
    History history = new History(1);
    history.m.puppetRuns = true;
    history.declare("s0", AnnouncePolicy.AFTER_RUN);
    history.m.apply(
        new Command.Register(
            SimulatedMachine.NODE, false, List.of(Service.of("s0", "s0", 1)), List.of()));
    assertThrows(AssertionError.class, history::evaluate);
  }

  private static final class History {
    private final SplittableRandom random;
    private final Duration settleNew;
    private final Duration settleRun;
    private final SimulatedMachine m;

    /** When each service appeared that has to wait. */
    private final Map<String, Long> since = new HashMap<>();

    private final Set<String> sawRun = new HashSet<>();

    /** Services that are not new: they were declared or answered before. */
    private final Set<String> known = new HashSet<>();

    /** Services that were answered in the catalog. */
    private final Set<String> answered = new HashSet<>();

    private long runBegan;
    private boolean looked;
    private Snapshot seen = Snapshot.EMPTY;
    int waited;

    History(long seed) {
      random = new SplittableRandom(seed);
      settleNew = random.nextBoolean() ? Duration.ZERO : Duration.ofSeconds(3);
      settleRun = random.nextInt(4) == 0 ? Duration.ZERO : Duration.ofSeconds(10);
      m = new SimulatedMachine(settings());
      begin();
    }

    private Settings settings() {
      return new Settings(
          SimulatedMachine.NODE, Declaration.NONE, settleNew, settleRun, random.nextLong());
    }

    /** Returns the number of services that had to wait. */
    int run(boolean runHangs) {
      for (int step = 0; step < STEPS; step++) {
        step();
        book();
        evaluate();
      }
      if (m.puppetRuns != runHangs) {
        puppet();
      }
      if (!looked) {
        poll();
      }
      // A command that was refused because it was late is retried after 30 s.
      for (int second = 0; second < (runHangs ? 341 : 50); second++) {
        pass(SimulatedMachine.SECOND);
        while (!m.submitted.isEmpty()) {
          settleOne(0);
        }
      }
      end();
      return waited;
    }

    private void step() {
      switch (random.nextInt(16)) {
        case 0, 1, 2 ->
            declare(id(), random.nextBoolean() ? AnnouncePolicy.AT_ONCE : AnnouncePolicy.AFTER_RUN);
        case 3 -> remove(id());
        case 4 -> puppet();
        case 5 -> restart();
        case 6, 7, 8, 9 -> pass(random.nextLong(8 * SimulatedMachine.SECOND));
        case 10 -> poll();
        case 11 -> endARun();
        default -> settleOne(random.nextInt(6));
      }
    }

    private String id() {
      return IDS[random.nextInt(IDS.length)];
    }

    private void puppet() {
      m.puppetRuns = !m.puppetRuns;
      runBegan = m.now;
    }

    void declare(String id, AnnouncePolicy announce) {
      boolean fresh = !m.files.containsKey(id);
      if (fresh) {
        appeared(id, announce);
      } else if (announce == AnnouncePolicy.AT_ONCE) {
        known.add(id);
        since.remove(id);
      }
      CheckDefinition[] checks = new CheckDefinition[random.nextInt(2)];
      for (int i = 0; i < checks.length; i++) {
        checks[i] =
            random.nextBoolean()
                ? SimulatedMachine.tcp(id + "c", id)
                : SimulatedMachine.ttl(id + "c", id);
      }
      Service service = Service.of(id, id, 80 + random.nextInt(2));
      m.file(
          id,
          new Declaration(
              List.of(new ServiceDefinition(service, List.of(checks), announce)), List.of()));
    }

    private void appeared(String id, AnnouncePolicy announce) {
      if (announce == AnnouncePolicy.AT_ONCE || answeredIn(seen, id)) {
        known.add(id);
      }
      if (!known.contains(id)) {
        since.put(id, m.now);
        sawRun.remove(id);
        waited++;
      }
    }

    private void remove(String id) {
      since.remove(id);
      m.remove(id);
    }

    /** Restarts the agent without its checkpoint. Submitted commands are applied or lost. */
    private void restart() {
      while (!m.submitted.isEmpty() && random.nextBoolean()) {
        m.apply(m.submitted.remove().command());
      }
      m.submitted.clear();
      m.running.clear();
      m.watchRun = false;
      m.state = new LocalState(settings());
      known.clear();
      since.clear();
      answered.removeIf(id -> !answeredIn(m.catalog, id));
      // The first view of the catalog will show these services as answered.
      List.of(IDS).stream().filter(id -> answeredIn(m.catalog, id)).forEach(known::add);
      seen = Snapshot.EMPTY;
      begin();
    }

    private void begin() {
      looked = false;
      if (random.nextBoolean()) {
        poll();
      }
      m.files.forEach(
          (id, declaration) -> appeared(id, declaration.services().getFirst().announce()));
      m.take(new Input.FilesInEffect(new TreeMap<>(m.files)));
      m.take(new Input.Restored(List.of(), List.of(), List.of(), 0, Resumption.FIRST_START));
    }

    private void poll() {
      seen = m.catalog;
      m.observe();
      if (!looked) {
        looked = true;
        since.keySet().stream().filter(id -> answeredIn(seen, id)).forEach(known::add);
        since.keySet().removeAll(known);
      }
    }

    private void endARun() {
      if (!m.running.isEmpty()) {
        Output.Run run = m.running.values().iterator().next();
        m.running.remove(run.number());
        m.take(new Input.Finished(run.number(), CheckStatus.PASSING, "out"));
      }
    }

    private void pass(long nanos) {
      for (long left = nanos; left > 0; left -= SimulatedMachine.LOOK) {
        m.pass(Math.min(left, SimulatedMachine.LOOK));
        book();
      }
    }

    /** Settles one command: it is applied with or without a response, or lost. */
    private void settleOne(int outcome) {
      if (m.submitted.isEmpty()) {
        return;
      }
      Output.Submission next = m.submitted.remove();
      if (outcome == 5) {
        m.take(new Input.Settled(next.number(), new CommandOutcome.Failed("no leader")));
        return;
      }
      Command.Result result = m.apply(next.command());
      evaluate();
      if (outcome != 4) {
        poll();
        m.take(new Input.Settled(next.number(), m.outcome(result)));
      }
    }

    /** Updates the expected state: services that no longer have to wait are not new any more. */
    private void book() {
      for (String id : List.copyOf(since.keySet())) {
        long waits = m.now - Objects.requireNonNull(since.get(id));
        if (m.puppetRuns) {
          sawRun.add(id);
        }
        boolean unseen = !sawRun.contains(id) || m.now - runBegan <= SimulatedMachine.LOOK;
        boolean settled = waits >= settleRun.toNanos() && (unseen || !m.puppetRuns);
        if (waits >= Announcements.LONGEST || (sawRun.contains(id) && !m.puppetRuns) || settled) {
          known.add(id);
          since.remove(id);
        }
      }
    }

    void evaluate() {
      for (String id : IDS) {
        if (answeredIn(m.catalog, id)) {
          assertFalse(since.containsKey(id), id + " is answered too early");
          answered.add(id);
        } else if (m.hasService(id)) {
          assertFalse(answered.contains(id), id + " was answered and is held back");
        }
      }
    }

    private static boolean answeredIn(Snapshot catalog, String id) {
      NodeEntry node = catalog.registry().node(SimulatedMachine.NAME).orElse(null);
      return node != null
          && node.services().containsKey(id)
          && !node.checks().containsKey(AnnouncePolicy.checkId(id));
    }

    private void end() {
      evaluate();
      assertFalse(m.watchRun, "nothing waits");
      NodeEntry entry = Objects.requireNonNull(m.entry());
      assertEquals(m.files.keySet(), entry.services().keySet());
      Map<String, Check> checks = new TreeMap<>();
      entry.checks().forEach((id, check) -> checks.put(id, check.value()));
      assertEquals(m.view.checks(), checks);
      assertTrue(checks.keySet().stream().noneMatch(AnnouncePolicy::isCheckId), checks.toString());
    }
  }
}
