package io.discovery.snapshots;

import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.Response;
import io.discovery.os.vertx.VertxInternals;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.concurrent.Semaphore;

/**
 * The body of an answer, written by a thread that may block: it waits while the client is slow, and
 * fails once the client has disconnected. Each write is one chunk. Used by one thread, which is not
 * the event loop.
 */
final class ResponseStream extends OutputStream {

  /** Number of chunks that the connection has not accepted yet. */
  private static final int MAX_IN_FLIGHT = 4;

  /** More permits than the thread can ever wait for. */
  private static final int ALL = 1 << 20;

  private final HttpExchange exchange;
  private final Response response;
  private final Semaphore permits = new Semaphore(MAX_IN_FLIGHT);
  private volatile boolean closed;

  /** Called on the event loop, after the headers are set: they are sent before the first chunk. */
  ResponseStream(HttpExchange exchange) {
    this.exchange = exchange;
    response = exchange.response();
    response.onClose(this::closed);
  }

  private void closed() {
    closed = true;
    permits.release(ALL);
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {

    try {
      permits.acquire();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the agent has interrupted the transfer");
    }
    if (closed) {
      throw new IOException("the client has disconnected");
    }
    byte[] chunk = Arrays.copyOfRange(bytes, from, from + length);
    exchange.onLoop(() -> {
      if (!closed) {
        response.write(VertxInternals.wrapped(chunk)).onComplete(ignored -> permits.release());
      }
    });
  }

  /** Ends the answer. */
  @Override
  public void close() {
    exchange.onLoop(() -> {
      if (!closed) {
        var _ = response.end();
      }
    });
  }

  /** Closes the connection: the client must notice that the answer is incomplete. */
  void abort() {
    exchange.onLoop(exchange.request()::abort);
  }
}
