package io.discovery.timeline.store;

import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.json.Json;
import io.discovery.runtime.Threads;
import io.discovery.timeline.core.Span;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The route by which servers copy events from each other. It filters nothing by permissions. */
public final class ExchangeEndpoint implements Endpoints {
  /** The newest spans that are offered; they fit into one message between servers. */
  private static final int MAX_SPANS = 4_000;

  /**
   * The part of the timeline that one server has.
   *
   * @param spans the parts of the log whose events it has, oldest first; empty if one was requested
   * @param block the newest stored block of the requested span, in Base64; empty if there is none
   */
  public record StoredTimelineJson(List<String> spans, String block) {}

  private final @Nullable ServerTimeline timeline;

  /**
   * @param timeline null on a client agent, which forwards the request
   */
  public ExchangeEndpoint(@Nullable ServerTimeline timeline) {
    this.timeline = timeline;
  }

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/timeline/", Route.Scope.CLUSTER)
        .get("stored", Permission.MANAGEMENT, this::stored, "Used by servers to copy events.");
  }

  private void stored(HttpExchange exchange) {
    Span wanted;
    try {
      wanted = exchange.query().has("span") ? Span.parse(exchange.query().text("span")) : null;
    } catch (IllegalArgumentException e) {
      throw HttpProblem.bad("span is invalid; /v1/timeline/stored lists the spans");
    }
    // As one array: servers do not ask for the rest of a streamed answer.
    exchange.after(
        CompletableFuture.supplyAsync(
            () -> Json.write(read(wanted)), Threads.forFiles("timeline-copy")),
        json -> exchange.answer(ResponseContent.json(json)));
  }

  private StoredTimelineJson read(@Nullable Span wanted) {
    if (timeline == null) {
      throw HttpProblem.notFound("only servers store the timeline");
    }
    try {
      if (wanted != null) {
        return new StoredTimelineJson(
            List.of(), Base64.getEncoder().encodeToString(timeline.store().export(wanted)));
      }
      List<Span> spans = timeline.store().coverage();
      return new StoredTimelineJson(
          spans.stream().skip(Math.max(0, spans.size() - MAX_SPANS)).map(Span::text).toList(), "");
    } catch (IOException e) {
      throw new HttpProblem(500, "cannot read the timeline (" + e + "); check the server's disk");
    }
  }
}
