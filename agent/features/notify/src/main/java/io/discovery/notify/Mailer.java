package io.discovery.notify;

import io.discovery.document.secret.Redactor;
import io.discovery.document.secret.Secret;
import io.discovery.notify.part.AlertMessage;
import io.discovery.runtime.Scheduler;
import io.discovery.tls.HostAuthorities;
import jakarta.activation.DataHandler;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.util.ByteArrayDataSource;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * Sends one mail to one address, over a connection of its own. Blocks; any thread.
 *
 * <p>It uses Angus Mail. The mail client of Vert.x refuses replies that RFC 5321 allows, such as a
 * code without a text or a keyword in lower case, and ignores a refusal of STARTTLS.
 */
final class Mailer {
  /** Longest time for a whole mail, once it is connected. */
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  /** The library logs replies, which may quote the password. */
  private static final List<Logger> LIBRARY =
      List.of(Logger.getLogger("jakarta.mail"), Logger.getLogger("org.eclipse.angus.mail"));

  /** RFC 5322, section 3.3. */
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("EEE, d MMM yyyy HH:mm:ss Z", Locale.US).withZone(ZoneOffset.UTC);

  private static final TrustManager AUTHORITIES = HostAuthorities.of(System.getenv());

  private final String host;
  private final String datacenter;

  /**
   * @param node name of this server's node
   */
  Mailer(String node, String datacenter) {
    host = node.replaceAll("[^A-Za-z0-9.-]", "-");
    this.datacenter = datacenter;
    LIBRARY.forEach(each -> each.setLevel(Level.OFF));
  }

  /**
   * @param dialogue gets the lines of the dialogue, without secrets
   */
  void send(
      NotifySettings.Smtp smtp, AlertMessage message, String address, Consumer<String> dialogue)
      throws DeliveryFailure {
    Redactor redactor = redactor(smtp);
    SmtpSession session =
        new SmtpSession(smtp, tls().getSocketFactory(), new SmtpTrace(redactor, dialogue));
    AtomicBoolean late = new AtomicBoolean();
    try {
      MimeMessage mail = mail(smtp, message, address);
      SmtpSocket socket = SmtpSocket.open(smtp.host(), smtp.port());
      Scheduler.Timer timer =
          Scheduler.SYSTEM.after(
              TIMEOUT,
              () -> {
                late.set(true);
                socket.abort();
              });
      try {
        session.deliver(socket, host, mail);
      } finally {
        timer.cancel();
        socket.abort();
      }
    } catch (MessagingException | IOException e) {
      String server = "the mail server " + smtp;
      SmtpSession.Refusal refusal = session.refusal();
      if (refusal != null) {
        throw new DeliveryFailure(
            "%s answered %s with: %s"
                .formatted(server, refusal.command(), redactor.apply(refusal.reply())),
            SmtpReplies.refusesMessage(refusal.command(), refusal.reply()));
      }
      throw new DeliveryFailure(
          late.get()
              ? server + " did not finish within " + TIMEOUT.toSeconds() + "s"
              : server + " cannot be used: " + redactor.apply(why(e)),
          false);
    }
  }

  /** A context of its own, because a resumed session would skip the check of the certificate. */
  private static SSLContext tls() throws DeliveryFailure {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {AUTHORITIES}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new DeliveryFailure("TLS is not available: " + e.getMessage(), false);
    }
  }

  private static String why(Exception failure) {
    StringJoiner causes = new StringJoiner(": ");
    for (Throwable each = failure; each != null; each = each.getCause()) {
      if (each instanceof UnknownHostException) {
        return "the host name does not resolve; correct smtp.host";
      }
      if (each instanceof CertificateException) {
        return "its TLS certificate is refused ("
            + each.getMessage()
            + "); the certificate must contain the name in smtp.host, and come from a CA that this"
            + " machine trusts";
      }
      String text = each.getMessage();
      if (text != null && !causes.toString().contains(text)) {
        causes.add(text.replace("[EOF]", "no reply (the connection was closed)"));
      }
    }
    return causes.length() == 0 ? failure.toString() : causes.toString();
  }

  /** Removes the password from a reply, also as the mechanisms LOGIN and PLAIN send it. */
  private static Redactor redactor(NotifySettings.Smtp smtp) {
    String password = smtp.password().reveal();
    Redactor all = Redactor.NONE.with(smtp.password());
    for (String sent : List.of(password, "\0" + smtp.username() + "\0" + password)) {
      byte[] bytes = sent.getBytes(StandardCharsets.UTF_8);
      all = all.with(Secret.of(Base64.getEncoder().encodeToString(bytes)));
    }
    return all;
  }

  private MimeMessage mail(NotifySettings.Smtp smtp, AlertMessage message, String address)
      throws MessagingException {
    MimeMessage mail =
        new MimeMessage((Session) null) {
          @Override
          protected void updateMessageID() throws MessagingException {
            setHeader("Message-ID", messageId(message.id()));
          }
        };
    mail.setHeader("From", smtp.from().isEmpty() ? "discovery@" + host : smtp.from());
    mail.setHeader("To", address);
    // A mail program would decode "=?…?=" in a service's name as an encoded word.
    mail.setSubject(message.subject().replace("=?", "= ?"), "UTF-8");
    byte[] text = message.text().replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8);
    mail.setDataHandler(
        new DataHandler(new ByteArrayDataSource(text, "text/plain; charset=UTF-8")));
    mail.setHeader("Date", DATE.format(Instant.ofEpochMilli(message.timeMillis())));
    mail.setHeader("User-Agent", "discovery");
    // RFC 3834: no out-of-office replies.
    mail.setHeader("Auto-Submitted", "auto-generated");
    if (message.isReply()) {
      mail.setHeader("In-Reply-To", messageId(message.incident()));
      mail.setHeader("References", messageId(message.incident()));
    }
    mail.saveChanges();
    return mail;
  }

  /** The same on all servers. */
  private String messageId(String id) {
    return "<" + id + "@" + datacenter + ".discovery>";
  }
}
