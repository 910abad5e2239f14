package io.discovery.rolling;

import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.PercentEncoding;
import io.discovery.api.json.Json;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.OwnApi;
import io.discovery.catalog.registry.Service;
import io.discovery.rolling.RollingJson.ConnectionJson;
import io.discovery.rolling.RollingJson.TargetJson;
import io.discovery.rolling.core.Connections;
import io.discovery.rolling.core.InstanceHealth;
import io.discovery.rolling.core.Observations;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.Stages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Observes this machine by its checks, and through other agents. Belongs to the {@link TurnLoop}.
 */
final class MachineObserver implements Observations {
  private static final Duration RETRY = Duration.ofSeconds(2);
  private static final long TIMEOUT_SECONDS = 5;

  private final AgentParts agent;
  private final OwnApi api;
  private final LocalHealth health;
  private final Scheduler scheduler;
  private final Runnable wake;

  /** By the ids of instances. */
  private final Map<String, Attempt> attempts = new HashMap<>();

  /** The attempt in progress, with the result of the one before. */
  private record Attempt(
      long from,
      long begunAt,
      CompletableFuture<Connections> result,
      @Nullable Connections earlier) {
    @Nullable Connections latest() {
      return result.isDone() ? result.join() : earlier;
    }
  }

  MachineObserver(
      AgentParts agent, OwnApi api, LocalHealth health, Scheduler scheduler, Runnable wake) {
    this.agent = agent;
    this.api = api;
    this.health = health;
    this.scheduler = scheduler;
    this.wake = wake;
  }

  @Override
  public @Nullable InstanceHealth health(String id) {
    return health.of(id);
  }

  @Override
  public List<String> stable() {
    return health.stable();
  }

  /** A success is not repeated: some servers block a client that keeps connecting in silence. */
  @Override
  public @Nullable Connections connections(String id, long from) {
    long now = scheduler.nanos();
    Attempt old = attempts.get(id);
    old = old == null || old.from() < from ? null : old;
    Connections latest = old == null ? null : old.latest();
    if (old == null
        || (old.result().isDone()
            && old.result().join().reached().isEmpty()
            && now - old.begunAt() >= RETRY.toNanos())) {
      CompletableFuture<Connections> result = attempt(id);
      attempts.put(id, new Attempt(from, now, result, latest));
      var _ = result.thenRun(wake);
    }
    return latest;
  }

  /** Forgets all, once the machine has no turn. */
  void clear() {
    attempts.clear();
    health.clear();
  }

  private CompletableFuture<Connections> attempt(String id) {
    Service own = agent.local().view().services().get(id);
    if (own == null || own.port() == 0) {
      return CompletableFuture.completedFuture(Connections.NONE);
    }
    return Targets.fetch(api, agent.node(), id)
        .thenCompose(found ->
            found
                .filter(it -> isCurrent(it, own))
                .map(this::askPeers)
                .orElseGet(() -> CompletableFuture.completedFuture(Connections.UNKNOWN)))
        .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .exceptionally(
            failure -> isFinal(failure.getCause()) ? Connections.NONE : Connections.UNKNOWN);
  }

  /** The catalog may not have a moved port yet. */
  private static boolean isCurrent(TargetJson target, Service own) {
    return target.port() == own.port()
        && (own.address().isEmpty() || own.address().equals(target.address()));
  }

  private CompletableFuture<Connections> askPeers(TargetJson target) {
    String path =
        PercentEncoding.target(ConnectEndpoint.PATH + "?of={}&id={}", agent.node(), target.id());
    Map<String, CompletableFuture<byte[]>> answers = new TreeMap<>();
    target.peers().forEach(peer -> answers.put(peer, agent.remoteAgents().ask(peer, path)));
    return Stages.all(answers.values().stream()).handle((_, _) -> read(answers));
  }

  /** An agent that is too old, or may not read the catalog, has nothing to say. */
  private static boolean isFinal(@Nullable Throwable failure) {
    return failure instanceof HttpProblem refusal && refusal.status() < 500;
  }

  private static Connections read(Map<String, CompletableFuture<byte[]>> answers) {
    List<String> reached = new ArrayList<>();
    Map<String, String> failed = new TreeMap<>();
    List<String> silent = new ArrayList<>();
    answers.forEach((peer, answer) -> {
      if (!answer.isCompletedExceptionally()) {
        ConnectionJson tried = Json.read(answer.join(), ConnectionJson.class);
        if (tried.failure().isEmpty()) {
          reached.add(peer);
        } else {
          failed.put(
              peer,
              "now cannot connect to port %d of %s (%s)"
                  .formatted(tried.port(), tried.address(), tried.failure()));
        }
      } else if (!isFinal(answer.exceptionNow())) {
        silent.add(peer);
      }
    });
    return new Connections(silent.isEmpty(), reached, failed);
  }
}
