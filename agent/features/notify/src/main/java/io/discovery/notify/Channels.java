package io.discovery.notify;

import io.discovery.catalog.alerts.Contacts;
import io.discovery.checks.CheckRunners;
import io.discovery.checks.HttpRequest.Redirects;
import io.discovery.checks.HttpResult;
import io.discovery.document.secret.Headers;
import io.discovery.document.secret.Redactor;
import io.discovery.document.secret.Secret;
import io.discovery.document.url.HttpUrl;
import io.discovery.notify.NotifySettings.Channel;
import io.discovery.notify.NotifySettings.Format;
import io.discovery.notify.part.AlertMessage;
import io.discovery.watches.HandlerFailure;
import io.discovery.watches.Watch;
import io.discovery.watches.WatchHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Delivers a message to a contact of any kind. Blocks; any thread. */
final class Channels {
  private static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(10);

  /** The statuses with which a receiver refuses this very message, or a key in it. */
  private static final Set<Integer> REFUSED = Set.of(400, 413, 422);

  private final WatchHandlers handlers;
  private final String node;
  private final String datacenter;

  Channels(CheckRunners runners, String node, String datacenter) {
    this.node = node;
    handlers = new WatchHandlers(runners);
    this.datacenter = datacenter;
  }

  /**
   * @param dialogue gets the lines of the dialogue of a mail
   */
  void deliver(
      NotifySettings settings, AlertMessage message, String contact, Consumer<String> dialogue)
      throws DeliveryFailure, InterruptedException {
    if (Contacts.isAddress(contact)) {
      new Mailer(node, datacenter).send(settings.smtp(), message, contact, dialogue);
      return;
    }
    Channel channel = settings.channels().get(contact);
    if (channel == null) {
      // Puppet may reach the service's machine before it reaches this server.
      throw new DeliveryFailure(
          "the contact is not a mail address, and notify.channels has no channel of that name; add"
              + " the channel on all servers, or correct the contact",
          false);
    }
    for (String json : Payloads.of(channel, message, datacenter, System.currentTimeMillis())) {
      send(channel, json);
    }
  }

  /** Sends the latest messages of incidents to an Alertmanager again. */
  void repeat(Channel channel, List<AlertMessage> messages)
      throws DeliveryFailure, InterruptedException {
    for (String json :
        AlertmanagerPayload.repetition(messages, datacenter, System.currentTimeMillis())) {
      send(channel, json);
    }
  }

  void heartbeat(HttpUrl url) throws DeliveryFailure, InterruptedException {
    Watch.Handler post =
        new Watch.Handler.Http(url, "POST", Headers.NONE, HEARTBEAT_TIMEOUT, false);
    send(new Channel(post, Format.JSON, Secret.EMPTY), "{}");
  }

  private void send(Channel channel, String json) throws DeliveryFailure, InterruptedException {
    switch (channel.handler()) {
      case Watch.Handler.Http http -> post(channel, http, json);
      case Watch.Handler.Script script -> {
        try {
          handlers.execute(script, 0, json);
        } catch (HandlerFailure e) {
          throw DeliveryFailure.ofProgram(
              String.valueOf(e.getMessage()),
              Redactor.NONE.with(channel.routingKey()).apply(e.output()));
        }
      }
    }
  }

  private void post(Channel channel, Watch.Handler.Http http, String json)
      throws DeliveryFailure, InterruptedException {
    // A routing key is in the body, which a redirect could take to another host.
    Redirects redirects = channel.routingKey().isEmpty() ? Redirects.WITH_BODY : Redirects.NONE;
    HttpResult result = handlers.send(http, 0, json, redirects);
    String why = WatchHandlers.failure(http, result);
    Redactor redactor = http.url().redactor().with(http.header()).with(channel.routingKey());
    switch (result) {
      case HttpResult.Failed failed ->
          throw DeliveryFailure.ofWebhook(why, false, 0, redactor.apply(failed.detail().reveal()));
      case HttpResult.Answered answer -> {
        if (why.isEmpty() && !ChatPayloads.isError(channel.format(), answer.body().reveal())) {
          return;
        }
        throw DeliveryFailure.ofWebhook(
            why.isEmpty() ? http.url() + " answered " + answer.status() + " with an error" : why,
            REFUSED.contains(answer.status()),
            RetryAfter.millis(answer.retryAfter().reveal(), System.currentTimeMillis()),
            answer.text(redactor));
      }
    }
  }
}
