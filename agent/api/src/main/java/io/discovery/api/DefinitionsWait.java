package io.discovery.api;

import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Route;
import io.discovery.api.parts.AgentInfo;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** An agent that has not read its files yet would deny that it has their services and checks. */
final class DefinitionsWait {
  private static final Pattern LISTS =
      Pattern.compile("GET /v1/agent/(service|check|health/|why/).*");

  private final AgentInfo info;
  private final CompletableFuture<?> over;

  DefinitionsWait(AgentInfo info) {
    this.info = info;
    this.over = info.definitionsLoadedOrOverdue();
  }

  /**
   * Lets a route of the agent wait for the files. If they are overdue, only the routes that would
   * answer with too little are refused, so that an operator can still inspect and stop the agent.
   */
  void run(Route row, HttpExchange exchange, Route.Handler handler) {
    if (info.definitionsLoaded() || !row.pattern().startsWith("/v1/agent/")) {
      handler.handle(exchange);
      return;
    }
    exchange.afterPaused(
        over,
        _ -> {
          if (!info.definitionsLoaded()
              && LISTS.matcher(row.method() + " " + row.pattern()).matches()) {
            throw new HttpProblem(503, "the agent is still reading its definition files; retry");
          }
          handler.handle(exchange);
        });
  }
}
