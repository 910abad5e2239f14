package io.discovery.api.http;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Collects request bodies within {@link HttpLimits}. Belongs to one event loop. */
public final class RequestBodies {
  private int bytesInFlight;

  /** The collectors that hold data, the oldest first. */
  private final Set<Collector> collecting = new LinkedHashSet<>();

  /** Passes on the whole body once it has arrived; answers 413 if it exceeds the limit. */
  void collect(HttpExchange exchange, int limit, Consumer<byte[]> then) {
    if (!accept(exchange, limit)) {
      return;
    }
    Request request = exchange.request();
    Collector collector = new Collector(exchange, limit, then);
    request.response().onClose(collector::release);
    request.receive(
        collector::add,
        () -> {
          exchange.arrived();
          collector.finish();
        });
  }

  /**
   * The announced length; 0 if there is none or it is invalid (the codec refuses an invalid one).
   */
  private static long announced(Request request) {
    String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
    if (length == null) {
      return 0;
    }
    try {
      return Long.parseLong(length);
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  /** Lets the client send its body, or answers 413 and returns false if it announces too much. */
  public static boolean accept(HttpExchange exchange, long limit) {
    long announced = announced(exchange.request());
    if (announced > limit) {
      tooLarge(exchange, announced + " bytes", limit);
    } else if ("100-continue".equalsIgnoreCase(exchange.request().getHeader(HttpHeaders.EXPECT))) {
      exchange.request().writeContinue();
    }
    return announced <= limit;
  }

  public static void tooLarge(HttpExchange exchange, String size, long limit) {
    String sentence =
        "Request body("
            + size
            + ") too large, max size: "
            + limit
            + " bytes. Send less in one request.";
    refuseEarly(exchange, ResponseContent.text(413, sentence));
  }

  /**
   * Answers before the body has arrived. The rest is read and discarded for a moment, because a
   * client that is still sending would otherwise see a reset connection instead of the answer.
   */
  public static void refuseEarly(HttpExchange exchange, ResponseContent content) {
    Request request = exchange.request();
    request.response().putHeader(HttpHeaders.CONNECTION, "close");
    exchange.answer(content);
    long timer = exchange.later(HttpLimits.LINGER, request::abort);
    request.receive(
        ignored -> {},
        () -> {
          exchange.cancel(timer);
          exchange.arrived();
          request.abort();
        });
  }

  private final class Collector {
    private final HttpExchange exchange;
    private final int limit;
    private final Consumer<byte[]> then;
    private @Nullable Buffer body = Buffer.buffer();
    private int held;

    Collector(HttpExchange exchange, int limit, Consumer<byte[]> then) {
      this.exchange = exchange;
      this.limit = limit;
      this.then = then;
    }

    void add(Buffer chunk) {
      Buffer collected = body;
      if (collected == null) {
        return;
      }
      if (held + chunk.length() > limit) {
        release();
        tooLarge(exchange, "more than " + limit + " bytes", limit);
        return;
      }
      collected.appendBuffer(chunk);
      held += chunk.length();
      bytesInFlight += chunk.length();
      collecting.add(this);
      if (bytesInFlight > HttpLimits.BODIES_IN_FLIGHT) {
        // Clients that send half a body and then wait must not block all other requests.
        collecting.iterator().next().evict();
      }
    }

    private void evict() {
      release();
      refuseEarly(
          exchange,
          ResponseContent.text(
              429,
              "request refused: this agent is receiving too many request bodies; retry later"));
    }

    void finish() {
      Buffer collected = body;
      if (collected != null) {
        release();
        then.accept(collected.getBytes());
      }
    }

    void release() {
      collecting.remove(this);
      bytesInFlight -= held;
      held = 0;
      body = null;
    }
  }
}
