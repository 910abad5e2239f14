package io.discovery.api;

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
  Route.Handler around(String method, String pattern, Route.Handler handler) {
    if (!pattern.startsWith("/v1/agent/")) {
      return handler;
    }
    boolean lists = LISTS.matcher(method + " " + pattern).matches();
    return exchange ->
        exchange.afterPaused(
            over,
            _ -> {
              if (lists && !info.definitionsLoaded()) {
                throw new HttpProblem(
                    503, "the agent is still reading its definition files; retry");
              }
              handler.handle(exchange);
            });
  }
}
