package io.discovery.snapshots;

import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpLimits;
import io.discovery.api.http.Request;
import io.discovery.api.http.RequestBodies;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/**
 * Receives a request body that is too large for {@link RequestBodies}. The upload may take any time
 * while it makes progress. Belongs to one event loop; the caller limits the number of uploads.
 */
final class Upload {
  private final HttpExchange exchange;
  private final int limit;
  private final Consumer<Content> whole;
  private final Runnable aborted;
  private final List<byte[]> chunks = new ArrayList<>();
  private int held;
  private int heldBefore;
  private long timer;
  private boolean ended;

  /** A complete body; any thread may read it, several times. */
  record Content(List<byte[]> chunks) implements SnapshotRestore.Source {
    @Override
    public InputStream open() {
      return new SequenceInputStream(
          Collections.enumeration(
              chunks.stream().<InputStream>map(ByteArrayInputStream::new).toList()));
    }
  }

  private Upload(HttpExchange exchange, int limit, Consumer<Content> whole, Runnable aborted) {
    this.exchange = exchange;
    this.limit = limit;
    this.whole = whole;
    this.aborted = aborted;
  }

  /**
   * Starts to receive the body. Then runs {@code whole} with it, or {@code aborted} if the body was
   * too large, which is answered with 413, or the client has disconnected.
   *
   * @param limit largest size, bytes
   */
  static void begin(HttpExchange exchange, int limit, Consumer<Content> whole, Runnable aborted) {
    Request request = exchange.request();
    if (!RequestBodies.accept(exchange, limit)) {
      aborted.run();
      return;
    }
    Upload upload = new Upload(exchange, limit, whole, aborted);
    request.response().onClose(upload::abort);
    request.receive(upload::add, upload::finish);
    // From now on this class checks the progress, instead of the connection's guard.
    exchange.arrived();
    upload.watch();
  }

  private void watch() {
    timer =
        exchange.later(
            HttpLimits.REQUEST_TIMEOUT,
            () -> {
              if (held - heldBefore < HttpLimits.MIN_PROGRESS) {
                exchange.request().abort();
              } else {
                heldBefore = held;
                watch();
              }
            });
  }

  private void add(Buffer chunk) {
    if (ended) {
      return;
    }
    if (held + chunk.length() > limit) {
      abort();
      RequestBodies.tooLarge(exchange, "more than " + limit + " bytes", limit);
      return;
    }
    held += chunk.length();
    chunks.add(chunk.getBytes());
  }

  private void finish() {
    exchange.arrived();
    if (!ended) {
      end();
      whole.accept(new Content(List.copyOf(chunks)));
    }
  }

  private void abort() {
    if (!ended) {
      end();
      aborted.run();
    }
  }

  private void end() {
    ended = true;
    exchange.cancel(timer);
  }
}
