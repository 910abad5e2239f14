package io.discovery.notify;

import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Feature;
import io.discovery.api.parts.OwnApi;
import io.discovery.backend.CommandFailure;
import io.discovery.catalog.alerts.Contacts;
import io.discovery.checks.CheckRunners;
import io.discovery.config.schema.FollowedValues;
import io.discovery.notify.core.PresentState;
import io.discovery.notify.part.AlertMessage;
import io.discovery.notify.part.AlertState;
import io.discovery.runtime.Threads;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The notifications of a server. Without the key {@code notify} it has no thread and loads no
 * channel. Any thread; all methods return at once.
 */
public final class Notifications implements Feature.Running {
  private static final System.Logger LOG = System.getLogger("io.discovery.notify");

  private static final Executor TEST_THREADS = Threads.virtual("notify-test");

  /**
   * The result of a test message.
   *
   * @param failure empty if the contact has received it
   * @param dialogue the SMTP dialogue of a mail; what a channel that failed has answered
   */
  public record TestResult(String contact, String failure, List<String> dialogue) {}

  private record Active(NotifyLoop loop, Channels channels) {}

  private final AgentParts agent;
  private final Feature.Server server;
  private final CheckRunners runners;
  private final OwnIncidentsFile file;
  private final AtomicBoolean testing = new AtomicBoolean();
  private @Nullable OwnApi api;
  private volatile @Nullable NotifySettings settings;
  private volatile @Nullable Active running;

  Notifications(Feature.Host host, Feature.Server server) {
    agent = host.parts();
    runners = host.runners();
    file = new OwnIncidentsFile(host.data());
    this.server = server;
  }

  @Override
  public void addTo(Routes routes) {
    new NotifyEndpoints(agent, this).addTo(routes);
  }

  /** Starts to notify, as soon as there are settings. */
  @Override
  public synchronized void start(Feature.Serving serving) {
    api = new OwnApi(serving.api(), agent.node());
    adopt(settings);
  }

  @Override
  public void use(FollowedValues values) {
    adopt(values.get(NotifyKeys.SETTINGS).only());
  }

  /** Adopts the settings in effect; null: there are none. */
  private synchronized void adopt(@Nullable NotifySettings changed) {
    settings = changed;
    Active before = running;
    if (changed == null && before != null) {
      before.loop().stop();
      running = null;
    } else if (changed != null && before != null) {
      before.loop().use(changed);
    } else if (changed != null && api != null) {
      Channels channels = new Channels(runners, agent.node(), agent.datacenter());
      NotifyLoop loop = new NotifyLoop(agent, server, channels, new Findings(api), file, changed);
      running = new Active(loop, channels);
      loop.start();
      LOG.log(
          System.Logger.Level.INFO,
          "notifications are on contacts=" + String.join(",", changed.contacts()));
    }
  }

  /** Whether this server has the key {@code notify}. */
  public boolean isConfigured() {
    return settings != null;
  }

  /** The present state of open incidents by their ids, as far as this server knows it. */
  Map<String, PresentState> presentStates() {
    Active now = running;
    return now == null ? Map.of() : now.loop().presentStates();
  }

  /**
   * Sends a test message from this server; fails with {@link CommandFailure}.
   *
   * @param contacts valid contacts; empty: those that get every message
   */
  public CompletionStage<List<TestResult>> test(List<String> contacts) {
    NotifySettings present = settings;
    Active now = running;
    List<String> chosen = present != null && contacts.isEmpty() ? present.contacts() : contacts;
    if (present == null || now == null || chosen.isEmpty()) {
      return CompletableFuture.failedStage(
          new CommandFailure(
              CommandFailure.Kind.REFUSED,
              "no test message was sent, because the server "
                  + agent.node()
                  + " has no contacts; set notify.contacts on all servers"));
    }
    if (!testing.compareAndSet(false, true)) {
      return CompletableFuture.failedStage(
          new CommandFailure(CommandFailure.Kind.BUSY, "another test message is still being sent"));
    }
    return CompletableFuture.supplyAsync(() -> test(now.channels(), present, chosen), TEST_THREADS)
        .thenApply(results -> {
          results.stream()
              .filter(each -> each.failure().isEmpty())
              .forEach(each -> now.loop().tested(each.contact()));
          return results;
        })
        .whenComplete((_, _) -> testing.set(false));
  }

  private List<TestResult> test(Channels channels, NotifySettings present, List<String> contacts) {
    long now = System.currentTimeMillis();
    String id = now + ".test";
    String subject =
        "[TEST] %s in %s can send notifications".formatted(agent.node(), agent.datacenter());
    AlertMessage message =
        new AlertMessage(
            id,
            id,
            "test",
            "warning",
            List.of(),
            now,
            now,
            subject,
            "An operator has run \"discovery notify -test\". Nothing has failed.\n",
            contacts);
    // Channels do not wait for each other or for mails; the mail server gets one at a time.
    Map<String, CompletableFuture<TestResult>> started = new HashMap<>();
    for (String contact : contacts) {
      if (!Contacts.isAddress(contact)) {
        started.computeIfAbsent(
            contact,
            _ ->
                CompletableFuture.supplyAsync(
                    () -> attempt(channels, present, message, contact), TEST_THREADS));
      }
    }
    List<TestResult> results = new ArrayList<>();
    for (String contact : contacts) {
      CompletableFuture<TestResult> channel = started.get(contact);
      results.add(channel == null ? attempt(channels, present, message, contact) : channel.join());
    }
    return results;
  }

  private static TestResult attempt(
      Channels channels, NotifySettings present, AlertMessage message, String contact) {
    List<String> dialogue = new ArrayList<>();
    try {
      channels.deliver(present, message, contact, dialogue::add);
      return new TestResult(contact, "", dialogue);
    } catch (DeliveryFailure e) {
      dialogue.addAll(e.dialogue());
      return new TestResult(contact, String.valueOf(e.getMessage()), dialogue);
    } catch (InterruptedException e) {
      return new TestResult(contact, e.toString(), List.of());
    }
  }

  @Override
  public void collect(MetricValues values) {
    Active now = running;
    if (now == null) {
      return;
    }
    AlertState alerts = AlertState.in(agent.state());
    values.add(Metric.NOTIFY_INCIDENTS, alerts.incidents().size());
    values.add(Metric.NOTIFY_WAITING, alerts.outbox().size());
    alerts.failures().keySet().forEach(contact -> values.add(Metric.NOTIFY_FAILING, true, contact));
    values.add(Metric.NOTIFY_ATTEMPTS, now.loop().deliveries().delivered.sum(), "delivered");
    values.add(Metric.NOTIFY_ATTEMPTS, now.loop().deliveries().failed.sum(), "failed");
    values.add(Metric.NOTIFY_LOST, now.loop().deliveries().lost.sum());
  }

  @Override
  public synchronized void close() {
    api = null;
    adopt(null);
  }
}
