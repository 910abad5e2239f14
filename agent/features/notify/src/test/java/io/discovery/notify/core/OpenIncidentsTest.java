package io.discovery.notify.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.notify.part.AlertCommands;
import io.discovery.notify.part.Silence;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Growth, acknowledgements and silences. The machines n0 to n9 run web. */
class OpenIncidentsTest {
  private static final String ONE = "[WARNING] web: 1 of 10 down (n0), 9 still answer";
  private static final String TWO = "[WARNING] web: 2 of 10 down (n0, n1), 8 still answer";
  private static final String ALL =
      "[URGENT] web: nobody answers, 10 of 10 down (n0, n1, n2 and 7 more)";
  private static final int HOUR = 3600;

  private final Site site = new Site();

  @BeforeEach
  void oneFails() {
    IntStream.range(0, 10).forEach(i -> site.service("n" + i, "web", i > 0));
  }

  private void failAll() {
    IntStream.range(0, 10).forEach(i -> site.service("n" + i, "web", false));
  }

  @Test
  void growthIsReportedInAFewSteps() {
    IntStream.range(10, 100).forEach(i -> site.service("n" + i, "web", true));
    List<Integer> reported = new ArrayList<>();
    for (int down = 1; down <= 100; down++) {
      site.service("n" + (down - 1), "web", false);
      if (!site.pass(40).isEmpty()) {
        reported.add(down);
      }
    }
    assertEquals(List.of(1, 10, 25, 50, 75, 90, 100), reported);
  }

  @Test
  void smallerGrowthIsShownAtOnceAndReportedAfterAnHour() {
    site.expect(60, ONE);
    site.service("n1", "web", false);
    site.expect(60);
    assertEquals(List.of("web: 2 of 10 down (n0, n1), 8 still answer"), site.present());
    site.expect(3 * HOUR, TWO);
  }

  @Test
  void aMessageHasTheNotesOfTheCheck() {
    site.expect(60, ONE);
    assertTrue(site.messages.getFirst().text().contains("| See wiki/web"));
  }

  @Test
  void aFurtherFailureEndsAnAcknowledgement() {
    site.expect(60, ONE);
    site.acknowledge("web", 0);
    site.service("n1", "web", false);
    site.expect(60, TWO);
    assertTrue(site.messages.getLast().text().contains("by ann (known) has ended"));
  }

  @Test
  void anAcknowledgedMachineIsReportedWhenNobodyElseAnswers() {
    site.service("n0", "web", true);
    site.machine("n0", false);
    site.expect(60, "[WARNING] n0 is down; web (9 still answer)");
    site.acknowledge("n0", 0);
    IntStream.range(1, 10).forEach(i -> site.maintenance("n" + i, true));
    site.expect(120, "[URGENT] n0 is down; nobody answers for web");
  }

  @Test
  void anAcknowledgementExpiresOrIsWithdrawn() {
    String reminder = ONE.replace("] ", "] reminder: ");
    site.expect(60, ONE);
    site.acknowledge("web", HOUR);
    site.expect(HOUR);
    site.expect(60, reminder);
    site.acknowledge("web", 0);
    site.now += Site.TIMING.remind();
    site.expect(60);
    site.apply(new AlertCommands.Withdraw("web"));
    site.expect(60, reminder);
  }

  @Test
  void aSilenceInAdvanceHoldsBackOnlyDuringItsTime() {
    site.silence(Silence.Kind.SERVICE, "WEB", 60, 60 + HOUR);
    site.expect(60, ONE);
    failAll();
    site.expect(HOUR);
    site.expect(1, ALL);
  }

  @Test
  void aFailureWithinASilenceSendsNothing() {
    site.silence(Silence.Kind.NODE, "n0", 0, HOUR);
    site.expect(600);
    site.machine("n0", false);
    site.expect(600);
    site.boot("n0", true, "web");
    site.expect(HOUR);
  }

  @Test
  void aSilencedMachineDoesNotHideOthers() {
    site.silence(Silence.Kind.NODE, "n0", 0, HOUR);
    site.expect(60);
    site.service("n1", "web", false);
    site.expect(60, TWO);
  }
}
