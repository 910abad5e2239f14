package io.discovery.notify.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.AlertMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OutboxTest {
  private final Outbox outbox = new Outbox();

  private static List<AlertMessage> messageTo(List<String> contacts) {
    return List.of(
        new AlertMessage("1", "1", "problem", "urgent", List.of(), 0, 0, "", "", contacts));
  }

  private static List<String> names(String format, int count) {
    return IntStream.range(0, count).mapToObj(format::formatted).toList();
  }

  private static List<String> contacts(List<Outbox.Delivery> started) {
    return started.stream().map(Outbox.Delivery::contact).toList();
  }

  @Test
  void onlyMailsShareALimit() {
    List<String> all = new ArrayList<>(names("a%d@example.lan", 20));
    all.addAll(names("channel%d", 20));
    List<String> started = contacts(outbox.start(0, messageTo(all)));
    assertEquals(all.subList(0, Outbox.MAX_MAILS), started.subList(0, Outbox.MAX_MAILS));
    assertEquals(names("channel%d", 20), started.subList(Outbox.MAX_MAILS, started.size()));
  }

  @Test
  void anAddressThatHasNotFailedComesFirst() {
    List<AlertMessage> waiting = messageTo(names("a%d@example.lan", 9));
    outbox.start(0, waiting).forEach(each -> outbox.ended(0, each, false));
    assertEquals("a8@example.lan", contacts(outbox.start(10_000, waiting)).getFirst());
  }

  @Test
  void aReceiverSetsThePauseUpToAnHourUnlessTheSettingsChange() {
    List<AlertMessage> waiting = messageTo(List.of("chat"));
    Outbox.Delivery delivery = outbox.start(0, waiting).getFirst();
    outbox.ended(0, delivery, false);
    outbox.retryAfter(0, "chat", Long.MAX_VALUE);
    assertEquals(List.of(), outbox.start(1000, List.of()));
    assertEquals(List.of(), outbox.start(3_599_999, waiting));
    assertEquals(List.of(delivery), outbox.start(3_600_000, waiting));

    outbox.ended(3_600_000, delivery, false);
    outbox.retryAfter(3_600_000, "chat", 0);
    assertEquals(List.of(), outbox.start(3_601_000, waiting));
    outbox.resume();
    assertEquals(List.of(delivery), outbox.start(3_601_000, waiting));
  }

  @Test
  void aRepetitionAndAMessageNeverOverlap() {
    List<AlertMessage> waiting = messageTo(List.of("alerts"));
    assertTrue(outbox.startRepetition(0, "alerts"));
    assertEquals(List.of(), outbox.start(0, waiting));
    outbox.attemptEnded(0, "alerts", false);
    assertFalse(outbox.startRepetition(0, "alerts"));
    outbox.ended(0, outbox.start(0, waiting).getFirst(), true);
    assertEquals(List.of(), outbox.start(0, waiting));
    assertTrue(outbox.startRepetition(0, "alerts"));
  }
}
