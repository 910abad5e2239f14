package io.discovery.notify;

import io.discovery.catalog.alerts.Contacts;
import io.discovery.config.schema.ConfigSection;
import io.discovery.config.schema.Entries;
import io.discovery.config.schema.FollowedKey;
import io.discovery.document.Fields;
import io.discovery.document.SecretFields;
import io.discovery.document.Value;
import io.discovery.document.secret.CommandLine;
import io.discovery.document.secret.Headers;
import io.discovery.document.secret.Secret;
import io.discovery.document.url.HttpUrl;
import io.discovery.notify.NotifySettings.Channel;
import io.discovery.notify.NotifySettings.Encryption;
import io.discovery.notify.NotifySettings.Format;
import io.discovery.notify.core.MessageText;
import io.discovery.notify.core.Timing;
import io.discovery.watches.Watch;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The key {@code notify}. */
public final class NotifyKeys {
  public static final ConfigSection SECTION = new ConfigSection();

  public static final FollowedKey<Entries<NotifySettings>> SETTINGS =
      SECTION.entries(
          "notify",
          "Who is notified when a service fails. Only servers read this key. See"
              + " docs/operate/notifications.md.",
          1,
          NotifyKeys::read,
          (_, _) -> "may be set only once, and conflicts with");

  private static final Duration HOLD = Duration.ofSeconds(30);
  private static final Duration REMIND = Duration.ofDays(1);
  private static final Duration MISSING = Duration.ofMinutes(20);
  private static final Duration SHORTEST = Duration.ofSeconds(1);
  private static final Duration CHANNEL_TIMEOUT = Duration.ofSeconds(30);
  private static final int MAX_CONTACTS = 32;

  /** PagerDuty refuses an event whose key has another length. */
  private static final String ROUTING_KEY = "\\S{32}";

  /** For a mail server on the same machine, for submission (RFC 6409), and with TLS (RFC 8314). */
  private static final int SMTP_PORT = 25;

  private static final int SUBMISSION_PORT = 587;
  private static final int TLS_PORT = 465;

  private NotifyKeys() {}

  private static NotifySettings read(Fields fields) {
    Map<String, Channel> channels = new LinkedHashMap<>();
    Map<String, Fields> declared = fields.childrenByName("channels");
    declared.forEach(
        (name, each) -> channel(name, each).ifPresent(read -> channels.put(name, read)));
    List<String> contacts =
        fields.raw("contacts") instanceof Value.Text one
            ? List.of(one.text())
            : fields.textList("contacts");
    if (contacts.size() > MAX_CONTACTS) {
      fields.refuse(
          "contacts",
          "has " + contacts.size() + " entries",
          "write at most " + MAX_CONTACTS + ", or use a mailing list");
    }
    for (String each : contacts) {
      if (!each.matches(Contacts.ADDRESS) && !declared.containsKey(each)) {
        // Anything but a name may be the URL of a webhook, which is a credential.
        String shown = each.matches("[^:/=]*") ? MessageText.line(each) : Secret.HIDDEN;
        SecretFields.hide(fields, "contacts");
        fields.refuse(
            "contacts",
            "contains " + shown + ", which is neither a mail address nor a name in \"channels\"",
            "write a list such as [\"ops@example.lan\"]");
      }
    }
    Duration remind = fields.duration("remind", REMIND);
    Timing timing =
        new Timing(
            millis(fields, "hold", HOLD),
            remind.isZero() ? 0 : millis(fields, "remind", REMIND),
            millis(fields, "missing_after", MISSING));
    MessageText text =
        new MessageText(
            template(fields, "subject_template", MessageText.DEFAULT.subject()),
            template(fields, "text_template", MessageText.DEFAULT.body()));

    return new NotifySettings(
        contacts.stream().distinct().toList(),
        smtp(fields.childOrEmpty("smtp")),
        Map.copyOf(channels),
        timing,
        text,
        fields.has("heartbeat_url") ? url(fields, "heartbeat_url") : Optional.empty());
  }

  private static long millis(Fields fields, String key, Duration fallback) {
    Duration time = fields.duration(key, fallback);
    if (time.compareTo(SHORTEST) < 0) {
      fields.refuse(key, "is shorter than a second", "write a duration such as 30s");
    }
    return time.toMillis();
  }

  private static String template(Fields fields, String key, String fallback) {
    String template = fields.text(key, fallback);
    Set<String> unknown = MessageText.unknownVariables(template);
    if (template.isBlank() || !unknown.isEmpty()) {
      fields.refuse(
          key,
          template.isBlank() ? "is empty" : "uses the unknown variables " + unknown,
          "the variables are " + String.join(", ", MessageText.VARIABLES));
    }
    return template;
  }

  private static NotifySettings.Smtp smtp(Fields fields) {
    String host = fields.text("host", "127.0.0.1");
    if (!host.matches("[A-Za-z0-9._-]+|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*")) {
      fields.refuse(
          "host",
          "is not a host name or an IP address",
          "write only the name or address, and set the port in smtp.port");
    }
    boolean local = host.equals("localhost") || host.matches("127\\.[0-9.]+") || host.equals("::1");
    Encryption encryption =
        oneOf(fields, "encryption", local ? Encryption.NONE : Encryption.STARTTLS);
    String from = fields.text("from", "");
    if (!from.isEmpty() && !from.matches(Contacts.ADDRESS)) {
      fields.refuse(
          "from", "is not a mail address", "write an address such as discovery@example.lan");
    }
    String username = fields.text("username", "");
    Secret password = SecretFields.text(fields, "password");
    if (username.isEmpty() != password.isEmpty()) {
      fields.refuse(
          "username",
          "smtp.password must be set together with the username",
          "set both, or neither");
    } else if (!username.isEmpty() && encryption == Encryption.NONE && !local) {
      fields.refuse(
          "encryption",
          "the password would be sent unencrypted, because TLS is off",
          "write \"starttls\" or \"tls\"");
    }
    int port =
        encryption == Encryption.TLS ? TLS_PORT : username.isEmpty() ? SMTP_PORT : SUBMISSION_PORT;
    return new NotifySettings.Smtp(
        host, fields.port("port", port), encryption, from, username, password);
  }

  private static Optional<Channel> channel(String name, Fields fields) {
    if (!name.matches(Contacts.NAME)) {
      fields.refuse(
          "",
          "is not a valid channel name",
          "use at most 64 letters, digits, hyphens, underscores and dots,"
              + " with a letter or digit first");
    }
    Format format = oneOf(fields, "format", Format.JSON);
    Secret routingKey = routingKey(fields, format);
    Duration timeout = Duration.ofMillis(millis(fields, "timeout", CHANNEL_TIMEOUT));
    CommandLine args = SecretFields.commandLine(fields, "args");
    if (args.isEmpty() != fields.has("url")) {
      fields.refuse(
          "",
          "needs either \"url\" or \"args\"",
          "write \"url\": \"https://…\" or \"args\": [\"/path/to/program\"]");
    }
    if (!fields.has("url")) {
      return Optional.of(new Channel(new Watch.Handler.Script(args, timeout), format, routingKey));
    }
    Headers header = SecretFields.singleValueHeaders(fields, "header");
    return url(fields, "url")
        .map(url -> new Watch.Handler.Http(url, "POST", header, timeout, false))
        .map(handler -> new Channel(handler, format, routingKey));
  }

  private static Secret routingKey(Fields fields, Format format) {
    Secret key = SecretFields.text(fields, "routing_key");
    if (format != Format.PAGERDUTY && !key.isEmpty()) {
      fields.refuse("routing_key", "is only for PagerDuty", "write \"format\": \"pagerduty\"");
    } else if (format == Format.PAGERDUTY && !key.reveal().matches(ROUTING_KEY)) {
      fields.refuse(
          "routing_key",
          "must have 32 characters",
          "copy the Integration Key from your Events API v2 integration in PagerDuty");
    }
    return key;
  }

  private static Optional<HttpUrl> url(Fields fields, String key) {
    return SecretFields.url(fields, key, "a URL such as https://chat.example.lan/hooks/ID");
  }

  private static <E extends Enum<E>> E oneOf(Fields fields, String key, E fallback) {
    String word = fields.text(key, fallback.name());
    List<E> all = Arrays.asList(fallback.getDeclaringClass().getEnumConstants());
    for (E each : all) {
      if (each.name().equalsIgnoreCase(word)) {
        return each;
      }
    }
    fields.refuse(
        key, "is not a known value", "write one of " + all.toString().toLowerCase(Locale.ROOT));
    return fallback;
  }
}
