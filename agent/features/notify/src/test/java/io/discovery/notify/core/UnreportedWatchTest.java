package io.discovery.notify.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.notify.part.AlertState;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A follower beside a leader that does, or does not, open incidents. */
@Tag("slow")
class UnreportedWatchTest {
  private final Site site = new Site();
  private final Notifier follower = new Notifier(false);
  private final UnreportedWatch watch = new UnreportedWatch("b");

  private List<Notification> pass(int seconds, boolean leaderWorks) {
    List<Notification> sent = new ArrayList<>();
    for (int i = 0; i < seconds; i++) {
      assertTrue(
          follower
              .step(site.now, site.state, site.times, false, Site.TIMING, Site.CONTACTS)
              .isEmpty());
      long version = AlertState.in(site.state).version();
      Notification found =
          watch.step(site.now, follower.unreported(), version, Site.TIMING, Site.CONTACTS);
      if (found != null) {
        sent.add(found);
      }
      if (leaderWorks) {
        var _ = site.pass(1);
      } else {
        site.now += 1000;
      }
    }
    return sent;
  }

  @Test
  void aLeaderThatWorksIsNotReportedEvenIfItIsBusyForLong() {
    for (int i = 0; i < 400; i++) {
      site.service("a", "s" + i, false);
      assertEquals(List.of(), pass(1, true));
    }
    assertEquals(List.of(), pass(600, true));
  }

  @Test
  void aLeaderThatOpensNoIncidentIsReportedOnceWithTheFailures() {
    assertEquals(List.of(), pass(600, false));
    site.service("a", "web", false);
    assertEquals(List.of(), pass(330, false));
    List<Notification> sent = pass(3600, false);
    assertEquals(1, sent.size());
    assertEquals("web: nobody answers, 1 of 1 down (a)", sent.getFirst().notes().getFirst());

    List<Notification> later = pass(120, true);
    assertEquals(
        List.of(Notification.Event.RECOVERY), later.stream().map(Notification::event).toList());
    assertEquals(sent.getFirst().incident().id(), later.getFirst().incident().id());
  }
}
