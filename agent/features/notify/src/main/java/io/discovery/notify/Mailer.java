package io.discovery.notify;

import io.discovery.catalog.AlertMessage;
import io.discovery.document.secret.Redactor;
import io.discovery.document.secret.Secret;
import io.discovery.notify.NotifySettings.Encryption;
import io.discovery.tls.HostAuthorities;
import io.netty.handler.ssl.util.TrustManagerFactoryWrapper;
import io.vertx.core.Vertx;
import io.vertx.core.net.TrustOptions;
import io.vertx.ext.mail.LoginOption;
import io.vertx.ext.mail.MailClient;
import io.vertx.ext.mail.MailConfig;
import io.vertx.ext.mail.MailMessage;
import io.vertx.ext.mail.SMTPException;
import io.vertx.ext.mail.StartTLSOptions;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Sends one mail to one address, over a connection of its own. Blocks; any thread. */
final class Mailer {
  private static final int CONNECT_MILLIS = 10_000;

  /** Longest silence of the mail server, and longest time for a whole mail, s. */
  private static final int IDLE_SECONDS = 30;

  private static final int TIMEOUT_SECONDS = 90;

  /** The client logs each refused login mechanism with the reply, which may quote the password. */
  private static final Logger LIBRARY = Logger.getLogger("io.vertx.ext.mail");

  /** RFC 5322, section 3.3. */
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("EEE, d MMM yyyy HH:mm:ss Z", Locale.US).withZone(ZoneOffset.UTC);

  private static final TrustOptions AUTHORITIES =
      TrustOptions.wrap(new TrustManagerFactoryWrapper(HostAuthorities.of(System.getenv())));

  private final Vertx vertx;
  private final String host;
  private final String datacenter;

  /**
   * @param node name of this server's node
   */
  Mailer(Vertx vertx, String node, String datacenter) {
    this.vertx = vertx;
    host = node.replaceAll("[^A-Za-z0-9.-]", "-");
    this.datacenter = datacenter;
    LIBRARY.setLevel(Level.OFF);
  }

  /**
   * @param traced whether {@link SmtpTrace} gets the dialogue
   */
  void send(NotifySettings.Smtp smtp, AlertMessage message, String address, boolean traced)
      throws DeliveryFailure, InterruptedException {
    MailClient client = MailClient.create(vertx, config(smtp).setLogActivity(traced));
    try {
      var _ =
          client
              .sendMail(mail(smtp, message, address))
              .toCompletionStage()
              .toCompletableFuture()
              .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      throw new DeliveryFailure(
          "the mail server " + smtp + " did not finish within " + TIMEOUT_SECONDS + "s", false);
    } catch (ExecutionException e) {
      throw failure(smtp, e.getCause() == null ? e : e.getCause());
    } finally {
      var _ = client.close();
    }
  }

  private static DeliveryFailure failure(NotifySettings.Smtp smtp, Throwable cause) {
    Redactor redactor = redactor(smtp);
    if (cause instanceof SMTPException reply) {
      return new DeliveryFailure(
          "the mail server " + smtp + " answered: " + redactor.apply("" + reply.getMessage()),
          SmtpReplies.isFinal(reply));
    }
    String why = cause.getMessage() == null ? cause.toString() : cause.getMessage();
    Throwable deeper = cause.getCause();
    return new DeliveryFailure(
        "the mail server %s cannot be used: %s"
            .formatted(
                smtp, redactor.apply(deeper == null ? why : why + ": " + deeper.getMessage())),
        false);
  }

  /** Removes the password from a reply, also as the mechanisms LOGIN, PLAIN and XOAUTH2 send it. */
  static Redactor redactor(NotifySettings.Smtp smtp) {
    String password = smtp.password().reveal();
    Redactor all = Redactor.NONE.with(smtp.password());
    for (String sent :
        List.of(
            password,
            "\0" + smtp.username() + "\0" + password,
            "user=" + smtp.username() + "\1auth=Bearer " + password + "\1\1")) {
      byte[] bytes = sent.getBytes(StandardCharsets.UTF_8);
      all = all.with(Secret.of(Base64.getEncoder().encodeToString(bytes)));
    }
    return all;
  }

  private MailConfig config(NotifySettings.Smtp smtp) {
    MailConfig config =
        new MailConfig(smtp.host(), smtp.port())
            .setSsl(smtp.encryption() == Encryption.TLS)
            .setStarttls(
                smtp.encryption() == Encryption.STARTTLS
                    ? StartTLSOptions.REQUIRED
                    : StartTLSOptions.DISABLED)
            .setTrustOptions(AUTHORITIES)
            .setHostnameVerificationAlgorithm("HTTPS")
            .setOwnHostname(host)
            .setUserAgent("discovery")
            .setPipelining(false)
            .setKeepAlive(false)
            .setConnectTimeout(CONNECT_MILLIS)
            .setIdleTimeout(IDLE_SECONDS);
    return smtp.username().isEmpty()
        ? config.setLogin(LoginOption.DISABLED)
        : config
            .setLogin(LoginOption.REQUIRED)
            .setUsername(smtp.username())
            .setPassword(smtp.password().reveal());
  }

  private MailMessage mail(NotifySettings.Smtp smtp, AlertMessage message, String address) {
    MailMessage mail =
        new MailMessage()
            .setFrom(smtp.from().isEmpty() ? "discovery@" + host : smtp.from())
            .setTo(address)
            // A mail program would decode "=?…?=" in a service's name as an encoded word.
            .setSubject(message.subject().replace("=?", "= ?"))
            .setText(message.text())
            .addHeader("Message-ID", messageId(message.id()))
            .addHeader("Date", DATE.format(Instant.ofEpochMilli(message.timeMillis())))
            // RFC 3834: no out-of-office replies.
            .addHeader("Auto-Submitted", "auto-generated");
    return message.isReply()
        ? mail.addHeader("In-Reply-To", messageId(message.incident()))
            .addHeader("References", messageId(message.incident()))
        : mail;
  }

  /** The same on all servers. */
  private String messageId(String id) {
    return "<" + id + "@" + datacenter + ".discovery>";
  }
}
