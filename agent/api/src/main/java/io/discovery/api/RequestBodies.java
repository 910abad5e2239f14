package io.discovery.api;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Collects request bodies within {@link HttpLimits}. Belongs to one event loop. */
final class RequestBodies {
  private int bytesInFlight;

  /** The collectors that hold data, the oldest first. */
  private final Set<Collector> collecting = new LinkedHashSet<>();

  /** Passes on the whole body once it has arrived; answers 413 if it exceeds the limit. */
  void collect(HttpExchange exchange, int limit, Consumer<byte[]> then) {
    Request request = exchange.request();
    long announced = announced(request);
    if (announced > limit) {
      tooLarge(exchange, announced + " bytes", limit);
      return;
    }
    if ("100-continue".equalsIgnoreCase(request.getHeader(HttpHeaders.EXPECT))) {
      request.writeContinue();
    }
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
  static long announced(Request request) {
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

  static void tooLarge(HttpExchange exchange, String size, int limit) {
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
  static void refuseEarly(HttpExchange exchange, ResponseContent content) {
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
              429, "request refused: too many bodies are being received; retry later"));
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
