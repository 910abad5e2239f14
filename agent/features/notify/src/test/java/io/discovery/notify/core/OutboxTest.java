package io.discovery.notify.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.notify.part.AlertMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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

  private static AlertMessage message(String id) {
    String incident = id.substring(0, 1);
    return new AlertMessage(id, incident, "", "", List.of(), 0, 0, "", "", List.of("pager"));
  }

  /**
   * Has the receiver answer all that is due. Returns the ids of the attempts, and those of the
   * messages that are given up after a minus sign.
   */
  private String attempts(long now, String waiting, String accepted) {
    List<AlertMessage> all = Stream.of(waiting.split(" ", -1)).map(OutboxTest::message).toList();
    List<String> seen = new ArrayList<>();
    for (var due = outbox.start(now, all); !due.isEmpty(); due = outbox.start(now, all)) {
      Outbox.Delivery each = due.getFirst();
      seen.add(each.message().id());
      if (accepted.contains(each.message().id())) {
        outbox.ended(now, each, true);
        outbox.accepted(each).forEach(lost -> seen.add("-" + lost.message().id()));
      } else {
        outbox.refused(now, each);
      }
    }
    return String.join(" ", seen);
  }

  @Test
  void refusedMessagesAreRepeatedInTurnAndArriveInOrderAfterTheRepair() {
    assertEquals("a1 b1 a2", attempts(0, "a1 b1 a2", ""));
    assertEquals("", attempts(1_999, "a1 b1 a2", ""));
    assertEquals("a1 a2", attempts(2_000, "a1 b1 a2", ""));
    assertEquals("", attempts(5_999, "a1 b1 a2", ""));
    assertEquals("b1", attempts(6_000, "a1 b1 a2", ""));
    outbox.resume();
    assertEquals("a1 b1 a2", attempts(6_001, "a1 b1 a2", "a1 b1 a2"));
  }

  @Test
  void aRefusedMessageBlocksNoOtherAndNeverFollowsALaterOneOfItsIncident() {
    assertEquals("a1", attempts(0, "a1", ""));
    assertEquals("b1 a1", attempts(1, "a1 b1", "b1"));
    assertEquals("a1 a2 -a1", attempts(2, "a1 a2", "a2"));
    assertEquals("", attempts(60_000, "a1 a2", "a1 a2"));
  }

  @Test
  void aRefusedMessageIsGivenUpAfterADayOrWithItsContact() {
    assertEquals("a1", attempts(0, "a1", ""));
    assertEquals(List.of(), outbox.expire(Outbox.GIVE_UP_MILLIS - 1, Set.of("other")));
    assertEquals(1, outbox.expire(Outbox.GIVE_UP_MILLIS, Set.of()).size());
    assertEquals("b1", attempts(1, "a1 b1", ""));
    assertEquals(1, outbox.expire(1, Set.of("pager")).size());
    assertEquals("", attempts(60_000, "a1 b1", ""));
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
