package io.discovery.notify.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.History;
import io.discovery.catalog.Snapshot;
import io.discovery.notify.part.AlertCommands;
import io.discovery.notify.part.AlertMessage;
import io.discovery.notify.part.AlertState;
import io.discovery.notify.part.Incident;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Three servers with random failures of services, machines, the mail server and the leader, with
 * shutdowns, retirements, acknowledgements and silences, for three hours each run. {@code
 * -Dnotify.runs=1000} makes more runs.
 */
@Tag("slow")
class NotifierSimulationTest {
  private static final int FIRST = Integer.getInteger("notify.first", 0);
  private static final int RUNS = Integer.getInteger("notify.runs", 12);

  @Test
  void everyLastingFailureIsReportedOnceAndEveryIncidentEnds() {
    int messages = 0;
    int repeated = 0;
    for (int seed = FIRST; seed < FIRST + RUNS; seed++) {
      Run run = new Run(seed);
      assertEquals("", run.violation(), "seed " + seed);
      messages += run.received.size();
      repeated += run.mayRepeat.size();
    }
    assertTrue(
        messages > 10 * RUNS && repeated > 0, messages + " messages, " + repeated + " repeated");
  }

  @ParameterizedTest
  @EnumSource
  void aPlantedBugIsFound(NotifierBug bug) {
    assertTrue(
        IntStream.range(0, 200)
            .anyMatch(seed -> {
              Run run = new Run(seed);
              run.site.bug = bug;
              return run.violation().startsWith(bug.violation);
            }));
  }

  private static final class Server {
    final Notifier notifier = new Notifier(false);
    final Outbox outbox = new Outbox();
  }

  private static final class Run {
    private static final int STEP_SECONDS = 4;
    private static final int FAULT_SECONDS = 9600;
    private static final int SECONDS = 10_800;

    final Map<String, AlertMessage> received = new HashMap<>();

    /** Messages whose leader died between their delivery and its record. */
    final Set<String> mayRepeat = new HashSet<>();

    private final String seed;
    private final Random random;
    private final Site site = new Site();
    private final List<Server> servers =
        new ArrayList<>(List.of(new Server(), new Server(), new Server()));
    private final Set<String> ended = new HashSet<>();

    private final TrueSite truth;
    private final Inbox inbox;

    /** Mean time between two changes of the site, s: from flapping to failures that last hours. */
    private final int calm;

    private int leader;
    private boolean faults = true;

    Run(int seed) {
      this.seed = "seed " + seed;
      random = new Random(seed);
      truth = new TrueSite(site, random);
      inbox = new Inbox(truth);
      calm = 20 << (seed % 6);
    }

    /** Empty if the run breaks no rule. */
    String violation() {
      try {
        run();
        return "";
      } catch (AssertionError e) {
        return String.valueOf(e.getMessage());
      }
    }

    private void run() {
      truth.heal();
      for (int second = 0; second < SECONDS; second += STEP_SECONDS) {
        if (second == FAULT_SECONDS) {
          faults = false;
          truth.heal();
        }
        if (happens(calm / STEP_SECONDS)) {
          truth.change();
        }
        step();
        if (second % 10 == 0) {
          inbox.check(site.now);
          checkMembers();
        }
        site.now += 1000L * STEP_SECONDS;
      }
      inbox.checkAllHaveEnded();
      assertEquals(Map.of(), AlertState.in(site.state).incidents(), seed);
      assertEquals(List.of(), AlertState.in(site.state).outbox(), seed);
      // A notice opens no incident, and so has no recovery.
      received.values().stream()
          .filter(each -> !each.event().equals("notice"))
          .forEach(each -> assertTrue(ended.contains(each.incident()), () -> seed + ": " + each));
    }

    private boolean happens(int oneIn) {
      return faults && random.nextInt(oneIn) == 0;
    }

    private void killLeader() {
      servers.set(leader, new Server());
      leader = (leader + 1 + random.nextInt(2)) % servers.size();
      // The return of the server is a write, from which it learns the age of absences.
      site.machine("server", true);
      assertEquals(AlertState.in(site.state), AlertState.in(History.readBack(site.state)), seed);
    }

    private void step() {
      Snapshot basis = site.state;
      AlertCommands.Decide decided = null;
      for (int i = 0; i < servers.size(); i++) {
        Decisions decisions =
            servers
                .get(i)
                .notifier
                .step(site.now, basis, site.times, i == leader, Site.TIMING, Site.CONTACTS);
        decided = decisions.isEmpty() ? decided : Site.decision(basis, decisions);
      }
      if (decided != null && happens(8)) {
        killLeader();
      } else if (decided != null) {
        site.apply(decided);
        decided.messages().forEach(inbox::written);
        // A deposed leader's copy of the decision has no effect.
        assertFalse(site.apply(decided) instanceof Command.Result.Done, seed);
      }
      if (happens(decided == null ? 100 : 8)) {
        killLeader();
      }
      deliver(servers.get(leader).outbox);
    }

    private void deliver(Outbox outbox) {
      for (Outbox.Delivery each : outbox.start(site.now, AlertState.in(site.state).outbox())) {
        AlertMessage message = each.message();
        boolean accepted = !happens(3);
        outbox.ended(site.now, each, accepted);
        if (!accepted) {
          continue;
        }
        if (received.put(message.id(), message) != null) {
          assertTrue(mayRepeat.contains(message.id()), seed);
        } else {
          assertTrue(received.containsKey(message.incident()), seed + ": a reply came first");
          assertFalse(ended.contains(message.incident()), seed + ": a message after the recovery");
        }
        inbox.received(message);
        if (happens(2)) {
          site.acknowledge(message.services().getFirst(), 0);
        }
        if (message.severity().equals("ok")) {
          ended.add(message.incident());
        }
        if (happens(8)) {
          mayRepeat.add(message.id());
          killLeader();
        } else {
          site.apply(new AlertCommands.Delivery(message.id(), each.contact(), true, null));
        }
      }
    }

    private void checkMembers() {
      List<String> members =
          AlertState.in(site.state).incidents().values().stream()
              .map(Incident::members)
              .flatMap(List::stream)
              .toList();
      assertEquals(
          members.size(), Set.copyOf(members).size(), seed + ": two incidents for one failure");
    }
  }
}
