package io.discovery.notify;

import io.discovery.document.secret.Redactor;
import io.discovery.notify.core.MessageText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Records an SMTP dialogue, without the login and the mail itself. The mail client does not show
 * the server's replies, so they are taken from Netty's log of the decrypted connection, which only
 * a traced client writes. Only one trace may be open at a time.
 */
final class SmtpTrace extends Handler implements AutoCloseable {
  private static final int MAX_LINES = 100;

  /** A row of Netty's hex dump. */
  private static final Pattern ROW = Pattern.compile("(?m)^\\|[0-9a-f]{8}\\|((?: [0-9a-f]{2})+)");

  private final Logger netty = Logger.getLogger("io.netty.handler.logging.LoggingHandler");
  private final List<String> lines = new ArrayList<>();
  private final Redactor redactor;

  /** Whether the client is sending credentials or the mail, until the next final reply. */
  private boolean hiding;

  SmtpTrace(Redactor redactor) {
    this.redactor = redactor;
  }

  /** Starts to record. */
  SmtpTrace begin() {
    // The dump contains the password, so it must not reach the agent's log.
    netty.setUseParentHandlers(false);
    netty.setLevel(Level.FINE);
    netty.addHandler(this);
    return this;
  }

  @Override
  public void publish(LogRecord event) {
    String dump = String.valueOf(event.getMessage());
    String hex = ROW.matcher(dump).results().map(row -> row.group(1)).collect(Collectors.joining());
    String text = new String(HexFormat.of().parseHex(hex.replace(" ", "")), StandardCharsets.UTF_8);
    boolean received = dump.lines().findFirst().orElse("").contains(" READ");
    text.lines().forEach(line -> add(received, line));
  }

  synchronized void add(boolean received, String line) {
    if (received) {
      // 334 asks for more credentials, 354 for the mail.
      hiding = line.startsWith("334") || line.startsWith("354");
      append("< " + redactor.apply(line));
    } else if (line.regionMatches(true, 0, "AUTH ", 0, "AUTH ".length()) && !hiding) {
      hiding = true;
      append("> " + line.replaceFirst("^(\\S+ \\S+) .*", "$1 (hidden)"));
    } else if (!hiding) {
      append("> " + line);
    } else if (!lines.getLast().startsWith(">")) {
      append("> (hidden)");
    }
  }

  private void append(String line) {
    if (lines.size() < MAX_LINES) {
      lines.add(MessageText.line(line));
    }
  }

  synchronized List<String> lines() {
    return List.copyOf(lines);
  }

  @Override
  public void flush() {}

  @Override
  public void close() {
    netty.setLevel(Level.OFF);
    netty.removeHandler(this);
  }
}
