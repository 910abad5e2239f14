package io.discovery.notify;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static io.discovery.fixtures.Texts.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.document.DocumentException;
import io.discovery.document.Fields;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problems;
import io.discovery.document.secret.Secret;
import io.discovery.notify.part.AlertMessage;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits and replies of the receivers. */
class ReceiverRulesTest {
  private static final long NOW = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();

  private static AlertMessage update(String subject, String text) {
    return new AlertMessage(
        "1-2", "1", "update", "urgent", List.of(), NOW, NOW, subject, text, List.of());
  }

  @ParameterizedTest
  @CsvSource({"1-2, gone, ok, resolve resolve", "1, notice, warning, trigger resolve"})
  void aLastMessageLeavesNoAlertAtPagerDuty(
      String id, String event, String severity, String actions) {
    AlertMessage message =
        new AlertMessage(id, "1", event, severity, List.of(), NOW, NOW, "s", "t", List.of());
    assertEquals(
        List.of(actions.split(" ", -1)),
        PagerDutyPayload.of(message, "dc1", Secret.of("key")).stream()
            .map(each -> each.replaceFirst("(?s).*\"event_action\":\"(\\w+).*", "$1"))
            .toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "120 | 120000",
        "Thu, 01 Jan 2026 00:01:30 GMT | 90000",
        "Wed, 31 Dec 2025 23:00:00 GMT | 0",
        "999999999999999999 | 9223372036854775807",
        "-1 | 0",
        "soon | 0",
        "'' | 0",
      })
  void retryAfterIsSecondsOrADate(String value, long millis) {
    assertEquals(millis, RetryAfter.millis(value, NOW));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "RCPT | 550 5.1.1 User unknown in relay recipient table | true",
        "RCPT | 550-5.2.1 The account is disabled | true",
        "RCPT | 556 5.1.10 Null MX | true",
        "RCPT | 550 Unrouteable address | true",
        "RCPT | 450 4.1.1 Unverified address | false",
        "RCPT | 550 Sender verify failed | false",
        "RCPT | 552 5.2.2 Mailbox full | false",
        "RCPT | 504 5.5.2 Need fully-qualified address | false",
        "the message | 552 5.3.4 Message too big | true",
        "the message | 451 4.3.0 Queue file write error | false",
        "the message | 530 5.7.0 Authentication required | false",
        "AUTH | 550 5.1.1 Anything | false",
      })
  void onlyARefusalOfTheRecipientOrTheMessageLetsOthersPass(
      String command, String reply, boolean ofMessage) {
    assertEquals(ofMessage, SmtpReplies.refusesMessage(command, reply));
  }

  @ParameterizedTest
  @ValueSource(strings = {"&", "\uD83D\uDE00", "\"", "x\n", "\n\nx"})
  void aChatMessageFitsAfterItIsEncoded(String part) throws DocumentException {
    AlertMessage message = update("&".repeat(200), part.repeat(16_000 / part.length()));
    String text =
        Fields.of(
                JsonDocument.readObject("slack", bytes(ChatPayloads.slack(message))),
                new Problems(""))
            .text("text", "");
    assertTrue(bytes(text).length <= ChatPayloads.MAX_SLACK_BYTES, text);
    assertTrue(text.contains("…") && text.endsWith("```"), text);
    assertFalse(text.codePoints().anyMatch(c -> Character.getType(c) == Character.SURROGATE));
    assertTrue(bytes(ChatPayloads.teams(message)).length <= ChatPayloads.MAX_TEAMS_BYTES);
  }

  @Test
  void alertmanagerGetsTheEndOfTheOtherSeverityForFiveMinutes() {
    List<AlertMessage> one = List.of(update("s", "t"));
    assertTrue(
        AlertmanagerPayload.repetition(one, "dc", NOW + 299_000).toString().contains("warn"));
    String later = AlertmanagerPayload.repetition(one, "dc", NOW + 300_000).toString();
    assertLacks(later, "warn");
    assertContains(later, "\"endsAt\":\"2026-01-02T00:05:00Z\"");
  }

  @Test
  void manyAlertsAreRepeatedInSeveralRequests() {
    List<String> bodies =
        AlertmanagerPayload.repetition(Collections.nCopies(33, update("s", "t")), "dc", NOW);
    assertEquals(
        List.of(16, 16, 1),
        bodies.stream().map(each -> each.split("urgent", -1).length - 1).toList());
  }
}
