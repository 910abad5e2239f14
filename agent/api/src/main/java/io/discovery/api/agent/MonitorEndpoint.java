package io.discovery.api.agent;

import io.discovery.acl.Permissions;
import io.discovery.acl.Requirement;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Response;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.backend.access.AccessControl;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.telemetry.log.Logging;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the process is doing: its log, until the client disconnects, and its threads. */
public final class MonitorEndpoint implements Endpoints {
  /** Consul's names. */
  private static final Set<String> LEVELS =
      Set.of("trace", "debug", "info", "warn", "err", "error");

  /** Clients at the same time: for each of them, every line is formatted. */
  private static final int MAX_LISTENERS = 8;

  /** Lines that a client has not received yet; further lines are dropped and counted. */
  private static final int MAX_PENDING = 1_024;

  private final AtomicInteger listeners = new AtomicInteger();

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/agent/", Route.Scope.AGENT)
        .get("monitor", Permission.DIAGNOSTICS, this::monitor, "Streams this agent's log.")
        .get(
            "threads",
            Permission.DIAGNOSTICS,
            MonitorEndpoint::threads,
            "The stacks of this agent's threads.");
  }

  private static void threads(HttpExchange exchange) {
    List<String> stacks = new ArrayList<>();
    Thread.getAllStackTraces()
        .forEach((thread, frames) ->
            stacks.add(
                Stream.of(frames)
                    .map(frame -> "  at " + frame + "\n")
                    .collect(
                        Collectors.joining(
                            "", thread.getName() + " " + thread.getState() + "\n", ""))));
    exchange.answer(
        ResponseContent.text(200, stacks.stream().sorted().collect(Collectors.joining("\n"))));
  }

  private void monitor(HttpExchange exchange) {
    String level = exchange.query().text("loglevel").toLowerCase(Locale.ROOT);
    if (!level.isEmpty() && !LEVELS.contains(level)) {
      throw HttpProblem.bad(
          "Unknown log level: "
              + level
              + "; write \"trace\", \"debug\", \"info\", \"warn\" or \"error\"");
    }
    if (listeners.incrementAndGet() > MAX_LISTENERS) {
      listeners.decrementAndGet();
      throw new HttpProblem(
          429,
          "request refused: "
              + MAX_LISTENERS
              + " clients are already reading this agent's log; stop one of them");
    }
    Response response = exchange.response();
    response.putHeader(HttpHeaders.CONTENT_TYPE, ResponseContent.Kind.TEXT.type());
    Listener listener = new Listener(exchange);
    Permissions granted = exchange.grant().effective();
    boolean readsAll = granted.readsRegistry() && granted.allows(Requirement.readAll(Resource.KEY));
    Runnable end =
        Logging.listen(
            level.isEmpty() ? "info" : level,
            exchange.query().flag("logjson"),
            logger -> readsAll || !logger.equals(AccessControl.HIDDEN_LOG.getName()),
            listener::line);
    AtomicBoolean closed = new AtomicBoolean();
    exchange.beginStream(() -> {
      if (closed.compareAndSet(false, true)) {
        end.run();
        listeners.decrementAndGet();
      }
    });
  }

  private static final class Listener {
    private final HttpExchange exchange;
    private final AtomicInteger pending = new AtomicInteger();
    private final AtomicInteger dropped = new AtomicInteger();

    /** Lines that wait for the client's permissions. Belongs to the event loop. */
    private final List<String> unchecked = new ArrayList<>();

    Listener(HttpExchange exchange) {
      this.exchange = exchange;
    }

    /** Any thread. */
    void line(String line) {
      if (pending.incrementAndGet() > MAX_PENDING) {
        pending.decrementAndGet();
        dropped.incrementAndGet();
        return;
      }
      exchange.onLoop(() -> offer(line));
    }

    /** The client's token may have been deleted since the last line. */
    private void offer(String line) {
      unchecked.add(line);
      if (unchecked.size() == 1) {
        exchange.reauthenticated(() -> {
          exchange.require(new Requirement.Diagnostics(exchange.node()));
          unchecked.forEach(this::write);
          unchecked.clear();
        });
      }
    }

    private void write(String line) {
      int count = dropped.getAndSet(0);
      String text = count == 0 ? line : "(" + count + " lines dropped)\n" + line;
      if (exchange.response().isOver()) {
        pending.decrementAndGet();
        return;
      }
      exchange
          .response()
          .write(Buffer.buffer(text.getBytes(StandardCharsets.UTF_8)))
          .onComplete(_ -> pending.decrementAndGet());
    }
  }
}
