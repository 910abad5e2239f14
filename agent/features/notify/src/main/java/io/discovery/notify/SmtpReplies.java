package io.discovery.notify;

import io.vertx.ext.mail.SMTPException;
import java.util.regex.Pattern;

/**
 * Decides which refusals of a mail server end a delivery. Most 5xx replies concern the login (RFC
 * 4954), the sender or this client. An operator can repair these, so the message waits.
 */
final class SmtpReplies {
  /** How the messages of the mail client begin after RCPT, and after the text of the mail. */
  private static final String RECIPIENT = "recipient address not accepted";

  private static final String CONTENT = "sending data failed";

  /** RFC 4954, section 6: it may follow any command. */
  private static final int LOGIN_REQUIRED = 530;

  /** RFC 3463 and 7505: the recipient's address or mailbox is bad, moved or disabled. */
  private static final Pattern BAD_RECIPIENT =
      Pattern.compile("^5\\d\\d[ -]5\\.(1\\.([12346]|10)|2\\.1)\\b");

  /** RFC 5321, without an enhanced status code. Servers also refuse to relay with these codes. */
  private static final Pattern NO_MAILBOX =
      Pattern.compile("(?i)^55[013][ -](?!5\\.\\d)(?!.*(relay|auth|sender))");

  private SmtpReplies() {}

  /** Whether the server has refused this very recipient or message. */
  static boolean isFinal(SMTPException reply) {
    String stage = String.valueOf(reply.getMessage());
    String line = reply.getReplyMessage();
    // Postfix reports at RCPT that it refuses the client or the sender.
    return stage.startsWith(RECIPIENT)
        ? BAD_RECIPIENT.matcher(line).find() || NO_MAILBOX.matcher(line).find()
        : stage.startsWith(CONTENT)
            && reply.isPermanent()
            && reply.getReplyCode() != LOGIN_REQUIRED;
  }
}
