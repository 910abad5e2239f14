package io.discovery.notify.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.notify.part.AlertMessage;
import io.discovery.notify.part.AlertState;
import io.discovery.notify.part.Incident;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LatestMessagesTest {
  private final Site site = new Site();
  private final LatestMessages latest = new LatestMessages();

  private List<AlertMessage> repeated() {
    Collection<Incident> open = AlertState.in(site.state).incidents().values();
    latest.retain(site.now, open);
    return latest.of(open, MessageText.DEFAULT, "home");
  }

  @BeforeEach
  void fail() {
    site.service("a", "web", false);
    assertEquals(1, site.pass(60).size());
  }

  @Test
  void aFailureIsRepeatedUntilItsRecoveryAndThatForFiveMinutes() {
    latest.add(site.messages.getFirst());
    assertEquals(List.of(), site.pass(3600));
    assertEquals(site.messages, repeated());
    site.service("a", "web", true);
    assertEquals(1, site.pass(60).size());
    // Another contact may still wait for the older message.
    site.messages.reversed().forEach(latest::add);
    assertEquals(List.of(site.messages.getLast()), repeated());
    site.now += LatestMessages.END_REPEATED_MILLIS;
    assertEquals(List.of(), repeated());
  }

  @Test
  void aNewLeaderRepeatsAnIncidentWhoseMessageItHasNotSeen() {
    AlertMessage original = site.messages.getFirst();
    AlertMessage again = repeated().getFirst();
    assertEquals(
        List.of(original.incident(), original.severity(), original.subject(), original.contacts()),
        List.of(again.incident(), again.severity(), again.subject(), again.contacts()));
  }

  @Test
  void aFailureIsNotRepeatedAfterAnotherLeaderHasEndedIt() {
    latest.add(site.messages.getFirst());
    site.service("a", "web", true);
    assertEquals(1, site.pass(60).size());
    assertEquals(List.of(), repeated());
  }
}
