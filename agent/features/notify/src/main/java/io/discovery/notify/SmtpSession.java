package io.discovery.notify;

import io.discovery.notify.NotifySettings.Encryption;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Properties;
import javax.net.ssl.SSLSocketFactory;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.eclipse.angus.mail.util.SocketFetcher;
import org.jspecify.annotations.Nullable;

/**
 * The SMTP dialogue of one mail, which Angus Mail conducts. This class notes what the library's
 * exceptions omit: the command that was refused, and the reply. Used once, by one thread.
 */
final class SmtpSession extends SMTPTransport {
  private static final String PREFIX = "mail.smtp";

  /**
   * The mechanisms that take a password, by preference; XOAUTH2 takes a token. Only the first one
   * that the server offers is tried, because servers lock an account after some failed logins.
   */
  private static final List<String> MECHANISMS = List.of("PLAIN", "LOGIN", "DIGEST-MD5", "NTLM");

  /** For a server with none of them. The library has it only through the JDK's SASL client. */
  private static final String SASL_MECHANISM = "CRAM-MD5";

  private static final int FIRST_ERROR = 400;

  /**
   * A negative reply.
   *
   * @param command its first word; or one of the constants of {@link SmtpReplies}
   */
  record Refusal(String command, String reply) {}

  private final NotifySettings.Smtp smtp;
  private final SmtpTrace trace;
  private String command = SmtpReplies.GREETING;
  private @Nullable Refusal refusal;

  SmtpSession(NotifySettings.Smtp smtp, SSLSocketFactory tls, SmtpTrace trace) {
    super(Session.getInstance(properties(smtp, tls)), null);
    this.smtp = smtp;
    this.trace = trace;
  }

  private static Properties properties(NotifySettings.Smtp smtp, SSLSocketFactory tls) {
    Properties all = new Properties();
    all.put(PREFIX + ".ssl.socketFactory", tls);
    all.setProperty(PREFIX + ".ssl.checkserveridentity", "true");
    all.setProperty(PREFIX + ".starttls.required", "" + (smtp.encryption() == Encryption.STARTTLS));
    all.setProperty(PREFIX + ".auth.mechanisms", String.join(" ", MECHANISMS));
    all.setProperty(PREFIX + ".sasl.mechanisms", SASL_MECHANISM);
    return all;
  }

  /**
   * Returns when the server has accepted the mail.
   *
   * @param node name of this server's node
   */
  void deliver(Socket socket, String node, MimeMessage mail)
      throws MessagingException, IOException {
    setLocalHost(SmtpSocket.clientName(node, socket.getLocalAddress()));
    connect(
        smtp.encryption() == Encryption.TLS
            ? SocketFetcher.startTLS(socket, smtp.host(), session.getProperties(), PREFIX)
            : socket);
    try {
      if (!smtp.username().isEmpty() && !supportsExtension("AUTH")) {
        throw new MessagingException(
            "it offers no login (SMTP AUTH); correct smtp.port and smtp.encryption, or"
                + " remove smtp.username");
      }
      sendMessage(mail, mail.getAllRecipients());
    } finally {
      quit();
    }
  }

  private void quit() {
    Refusal before = refusal;
    try {
      close();
    } catch (MessagingException e) {
      // The result is known; a failure now would have an accepted mail sent again.
    }
    refusal = before;
  }

  /** The first negative reply; null if there was none. */
  @Nullable Refusal refusal() {
    return refusal;
  }

  @Override
  protected synchronized boolean protocolConnect(
      @Nullable String host, int port, @Nullable String user, @Nullable String password)
      throws MessagingException {
    return smtp.username().isEmpty()
        ? super.protocolConnect(host, port, null, null)
        : super.protocolConnect(host, port, smtp.username(), smtp.password().reveal());
  }

  @Override
  protected boolean ehlo(String domain) throws MessagingException {
    boolean accepted = super.ehlo(domain);
    boolean needsSasl =
        MECHANISMS.stream().noneMatch(this::supportsAuthentication)
            && supportsAuthentication(SASL_MECHANISM);
    setSASLEnabled(needsSasl);
    // By default PLAIN repeats the user as the identity to act as, which not every server accepts.
    // The JDK's client refuses an empty one.
    setAuthorizationID(needsSasl ? smtp.username() : "");
    return accepted;
  }

  @Override
  protected void sendCommand(String line) throws MessagingException {
    // A line that answers a challenge is a credential, and belongs to AUTH.
    if (getLastReturnCode() != SmtpReplies.CHALLENGE) {
      command = line.equals(".") ? SmtpReplies.CONTENT : line.split(" ", 2)[0];
    }
    trace.sent(line);
    super.sendCommand(line);
  }

  /** The library sends only the answers to challenges as bytes. */
  @Override
  protected int simpleCommand(byte[] line) throws MessagingException {
    trace.sent("");
    return super.simpleCommand(line);
  }

  @Override
  protected int readServerResponse() throws MessagingException {
    int code = super.readServerResponse();
    String reply = getLastServerResponse();
    trace.received(reply);
    // After a refused EHLO the client continues with HELO.
    if (code >= FIRST_ERROR && refusal == null && !command.equals("EHLO")) {
      refusal = new Refusal(command, reply.strip());
    }
    return code;
  }
}
