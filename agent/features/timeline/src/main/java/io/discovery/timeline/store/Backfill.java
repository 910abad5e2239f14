package io.discovery.timeline.store;

import io.discovery.api.http.HttpProblem;
import io.discovery.api.json.Json;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.ServerView;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.os.Failures;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.retry.Backoff;
import io.discovery.timeline.core.Span;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionException;

/**
 * Copies the events that this server lacks from the others, newest first. For one thread; blocks.
 */
final class Backfill {
  private static final System.Logger LOG = System.getLogger("io.discovery.timeline");
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int OK = 200;

  /** Leaves disk and network to Raft: at most 13 MB a second are copied. */
  private static final Duration BETWEEN_BLOCKS = Duration.ofMillis(20);

  private final AgentParts agent;
  private final TimelineStore store;
  private final Scheduler scheduler;

  /** Another server may get later what none has now, so the rounds never end. */
  private final Backoff pauses = new Backoff(Duration.ofSeconds(1), Duration.ofHours(1));

  private List<ServerView.Server> servers = List.of();

  /** The servers that this round has yet to ask, and what the first of them has. */
  private final List<ServerView.Server> round = new ArrayList<>();

  private List<Span> offered = List.of();
  private int spans;
  private long due;

  Backfill(AgentParts agent, TimelineStore store, Scheduler scheduler) {
    this.agent = agent;
    this.store = store;
    this.scheduler = scheduler;
  }

  /**
   * Copies at most one block, and returns when to continue, in {@link Scheduler#nanos}.
   *
   * @param missing whether events may have been lost since the last step
   */
  long step(UUID cluster, boolean missing) throws IOException {
    List<ServerView.Server> alive =
        agent.servers().others().stream().filter(ServerView.Server::alive).toList();
    int before = spans;
    spans = store.coverage().size();
    if (missing || spans > before || !alive.equals(servers)) {
      servers = alive;
      pauses.reset();
      due = 0;
    }
    if (round.isEmpty() && scheduler.nanos() >= due) {
      round.addAll(servers);
      due = servers.isEmpty() ? Scheduler.NEVER : scheduler.nanos() + pauses.next().toNanos();
    }
    if (round.isEmpty()) {
      return due;
    }
    if (!copy(round.getFirst(), cluster)) {
      round.removeFirst();
      offered = List.of();
    }
    return scheduler.nanos() + BETWEEN_BLOCKS.toNanos();
  }

  private boolean copy(ServerView.Server from, UUID cluster) throws IOException {
    try {
      if (offered.isEmpty()) {
        offered = ask(from, "").spans().stream().map(Span::parse).toList();
      }
      Span wanted = store.wanted(scheduler.millis(), cluster, offered);
      return wanted != null
          && store.insert(
              scheduler.millis(),
              Base64.getDecoder().decode(ask(from, "?span=" + wanted.text()).block()));
    } catch (CompletionException | HttpProblem | IllegalArgumentException e) {
      // Usual while a server restarts, or runs a version without a timeline.
      LOG.log(
          System.Logger.Level.DEBUG,
          "no events were copied from " + from.node() + ": " + Failures.reason(e));
      return false;
    }
  }

  private ExchangeEndpoint.StoredTimelineJson ask(ServerView.Server server, String query) {
    ForwardedResponse response =
        agent
            .ask(server, "GET", "/v1/timeline/stored" + query, TIMEOUT)
            .toCompletableFuture()
            .join();
    if (response.status() != OK) {
      throw new HttpProblem(response.status(), "status " + response.status());
    }
    return Json.read(response.body().content(), ExchangeEndpoint.StoredTimelineJson.class);
  }
}
