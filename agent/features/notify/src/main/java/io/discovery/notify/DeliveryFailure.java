package io.discovery.notify;

import io.discovery.notify.core.MessageText;
import java.util.List;

/** A message did not reach a contact. The text has no secret; every reader of the API sees it. */
final class DeliveryFailure extends Exception {
  private static final long serialVersionUID = 1L;
  private static final int MAX_ANSWER_LINES = 10;

  private final boolean permanent;
  private final long retryAfterMillis;
  private final String answer;
  private final boolean logsAnswer;

  /**
   * @param permanent whether the receiver has refused the message, so that a retry is useless
   */
  DeliveryFailure(String why, boolean permanent) {
    this(why, permanent, 0, "", false);
  }

  private DeliveryFailure(
      String why, boolean permanent, long retryAfterMillis, String answer, boolean logsAnswer) {
    super(MessageText.line(why), null, false, false);
    this.permanent = permanent;
    this.retryAfterMillis = retryAfterMillis;
    this.answer = answer;
    this.logsAnswer = logsAnswer;
  }

  /**
   * @param output for the log, and for the operator who sends a test message
   */
  static DeliveryFailure ofProgram(String why, String output) {
    return new DeliveryFailure(why, false, 0, output, true);
  }

  /**
   * @param answer only for the operator who sends a test message
   */
  static DeliveryFailure ofWebhook(
      String why, boolean permanent, long retryAfterMillis, String answer) {
    return new DeliveryFailure(why, permanent, retryAfterMillis, answer, false);
  }

  boolean isPermanent() {
    return permanent;
  }

  /** The pause that the receiver has asked for; 0 if it has not. */
  long retryAfterMillis() {
    return retryAfterMillis;
  }

  String logText() {
    return getMessage() + (logsAnswer && !answer.isEmpty() ? ": " + MessageText.line(answer) : "");
  }

  /** The answer of the webhook or the output of the program, without known secrets. */
  List<String> dialogue() {
    return answer
        .lines()
        .limit(MAX_ANSWER_LINES)
        .map(each -> "< " + MessageText.line(each))
        .toList();
  }
}
