package io.discovery.notify;

import io.discovery.document.secret.Secret;
import io.discovery.document.url.HttpUrl;
import io.discovery.notify.core.MessageText;
import io.discovery.notify.core.Timing;
import io.discovery.watches.Watch;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The key {@code notify} of the configuration.
 *
 * @param contacts mail addresses and names of channels that get every message
 * @param channels by name
 * @param heartbeatUrl requested by the leader every minute
 */
public record NotifySettings(
    List<String> contacts,
    Smtp smtp,
    Map<String, Channel> channels,
    Timing timing,
    MessageText text,
    Optional<HttpUrl> heartbeatUrl) {

  /** How a mail server is reached. */
  public enum Encryption {
    /** STARTTLS is required. */
    STARTTLS,
    /** TLS from the first byte on. */
    TLS,
    NONE
  }

  /**
   * The mail server.
   *
   * @param from empty: {@code discovery@} and the name of the sending server
   * @param username empty: no login
   */
  public record Smtp(
      String host, int port, Encryption encryption, String from, String username, Secret password) {
    /** As messages name it. */
    @Override
    public String toString() {
      return host + ":" + port;
    }
  }

  /** The JSON that a channel gets. */
  public enum Format {
    JSON,
    SLACK,
    ALERTMANAGER,
    PAGERDUTY,
    TEAMS
  }

  /**
   * A webhook or a program.
   *
   * @param routingKey of PagerDuty; empty for the other formats
   */
  public record Channel(Watch.Handler handler, Format format, Secret routingKey) {
    /** Whether it gets the open incidents again and again. A program might page each time. */
    boolean getsRepetitions() {
      return format == Format.ALERTMANAGER && handler instanceof Watch.Handler.Http;
    }
  }
}
