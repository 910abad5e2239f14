package io.discovery.rolling;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.json.Json;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.OwnApi;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.QueryFollower;
import io.discovery.catalog.Command;
import io.discovery.rolling.RollingJson.NodeJson;
import io.discovery.rolling.core.CatalogTurns;
import io.discovery.rolling.core.LocalTurn;
import io.discovery.rolling.core.Turns;
import io.discovery.rolling.part.RollingCommands;
import io.discovery.rolling.part.Turn;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.WarnOnChange;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Follows this node's turns in the catalog by one blocking query, and declares the local ones. It
 * sends nothing while the machine has no turn. Belongs to the {@link TurnLoop}.
 */
final class CatalogSync {
  private static final System.Logger LOG = System.getLogger("io.discovery.rolling");
  private static final Duration RETRY = Duration.ofSeconds(1);

  /** Far more than the turns of one node need. */
  private static final int MAX_BYTES = 16 << 20;

  private final AgentParts agent;
  private final OwnApi api;
  private final Scheduler scheduler;
  private final Loop loop;

  /** By the ids of the turns that drain. */
  private final Map<String, TemplateWait> waits = new HashMap<>();

  private final QueryFollower<CatalogTurns> query =
      new QueryFollower<>(RETRY, MAX_BYTES, CatalogSync::parse, CatalogTurns::index);
  private final WarnOnChange problem = new WarnOnChange(LOG);
  private @Nullable CompletableFuture<CatalogAccess.Applied> writing;
  private @Nullable CatalogTurns latest;

  /** The version that an applied declaration has replaced; the query will show the next one. */
  private long outdated = -1;

  CatalogSync(AgentParts agent, OwnApi api, Scheduler scheduler, Loop loop) {
    this.agent = agent;
    this.api = api;
    this.scheduler = scheduler;
    this.loop = loop;
  }

  /** Passes on what has arrived. */
  void receive(Turns turns) {
    CompletableFuture<CatalogAccess.Applied> written = writing;
    if (written != null && written.isDone()) {
      writing = null;
      if (written.isCompletedExceptionally()) {
        failed(String.valueOf(written.exceptionNow().getMessage()), turns);
      } else if (written.join().result() instanceof Command.Result.Refused refused) {
        failed(refused.why(), turns);
      } else if (written.join().result() instanceof Command.Result.Conflict) {
        reset(turns);
      } else {
        problem.clear();
      }
    }
    QueryFollower.Result<CatalogTurns> read = query.receive(scheduler.nanos());
    if (read instanceof QueryFollower.Answered<CatalogTurns> answer) {
      received(answer.value());
    } else if (read instanceof QueryFollower.Failed<CatalogTurns> failure) {
      failed(failure.why(), turns);
    }
    CatalogTurns view = latest;
    if (view != null) {
      turns.observe(view.withoutDrains(awaitingTemplates(view, turns)));
    }
  }

  /**
   * The turns whose drain some template has yet to follow. Their grace period begins after that.
   */
  private Set<String> awaitingTemplates(CatalogTurns view, Turns turns) {
    Map<String, LocalTurn> draining =
        turns.all().stream()
            .filter(turn -> turn.phase() == LocalTurn.Phase.DRAINING)
            .collect(Collectors.toMap(turn -> turn.order().id(), turn -> turn));
    waits.keySet().retainAll(draining.keySet());
    Set<String> waiting = new HashSet<>();
    long now = scheduler.nanos();
    for (CatalogTurns.Seen seen : view.turns()) {
      LocalTurn turn = draining.get(seen.id());
      if (turn != null && seen.drained()) {
        List<String> ids =
            turn.order().serviceIds().stream().filter(id -> !turn.alone().contains(id)).toList();
        if (!waits
            .computeIfAbsent(
                seen.id(), _ -> new TemplateWait(new Balancers(agent, api), ids, loop::wake, now))
            .advance(now)) {
          waiting.add(seen.id());
          loop.wakeWithin(TemplateWait.POLL);
        }
      }
    }
    return waiting;
  }

  private static CatalogTurns parse(ForwardedResponse response, byte[] body) {
    if (response.status() != 200) {
      throw new IllegalStateException(new String(body, StandardCharsets.UTF_8).strip());
    }
    return Json.read(body, NodeJson.class).catalog();
  }

  private void received(CatalogTurns view) {
    if (!view.supported()) {
      // The rise of the level changes no index.
      query.restartAfter(scheduler.nanos(), RETRY);
    }
    latest = latest == null || view.index() >= latest.index() ? view : latest;
  }

  private void failed(String why, Turns turns) {
    problem.warn("cannot sync turns with the servers: " + why);
    query.restartAfter(scheduler.nanos(), RETRY);
    reset(turns);
  }

  private void reset(Turns turns) {
    cancel();
    outdated = -1;
    turns.observe(null);
    latest = null;
  }

  /** Sends what is due. */
  void send(Turns turns) {
    if (turns.all().isEmpty()) {
      reset(turns);
      return;
    }
    long now = scheduler.nanos();
    RollingCommands.Declare command =
        writing == null && !query.isPaused(now) ? turns.declare() : null;
    if (command != null && command.version() != outdated) {
      outdated = command.version();
      boolean onlyPassing = agent.settings().page().onlyPassing();
      List<Turn.Request> requests =
          command.requests().stream().map(it -> it.withOnlyPassing(onlyPassing)).toList();
      writing =
          agent
              .catalog()
              .submit(new RollingCommands.Declare(command.node(), command.version(), requests))
              .toCompletableFuture();
      var _ = writing.whenComplete((_, _) -> loop.wake());
    }
    query.follow(
        now,
        new QueryFollower.Owner(api.forwarder(), agent.node(), loop),
        path(agent.node()),
        "1m");
  }

  /** The route with the turns of a node. */
  static String path(String node) {
    return "/v1/rolling/node/" + PercentEncoding.encode(node);
  }

  /** Ends the query in progress. */
  void cancel() {
    query.cancel();
  }
}
