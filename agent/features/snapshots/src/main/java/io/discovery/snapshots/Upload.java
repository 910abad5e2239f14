package io.discovery.snapshots;

import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpLimits;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Request;
import io.discovery.api.http.RequestBodies;
import io.discovery.api.http.ResponseContent;
import io.vertx.core.buffer.Buffer;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A request body that is too large for {@link RequestBodies}. The event loop receives it, and
 * another thread takes its chunks. The client waits while that thread is behind. The upload may
 * take any time while it makes progress.
 */
final class Upload {
  /** Chunks that wait for the thread before the client is paused; a chunk has some KiB. */
  private static final int MAX_WAITING = 64;

  private static final byte[] END = {};

  private final HttpExchange exchange;
  private final BlockingQueue<byte[]> chunks = new LinkedBlockingQueue<>();
  private final AtomicBoolean paused = new AtomicBoolean();
  private volatile boolean aborted;
  private long received;
  private long receivedBefore;
  private long timer;
  private boolean ended;

  private Upload(HttpExchange exchange) {
    this.exchange = exchange;
  }

  /**
   * Starts to receive the body. Returns null after it has answered 413, if the client announces
   * more than {@code limit} bytes.
   */
  static @Nullable Upload begin(HttpExchange exchange, long limit) {
    Request request = exchange.request();
    if (!RequestBodies.accept(exchange, limit)) {
      return null;
    }
    Upload upload = new Upload(exchange);
    // From now on this class checks the progress, instead of the connection's guard.
    exchange.arrived();
    upload.watch();
    request.response().onClose(upload::abort);
    request.receive(upload::add, upload::finish);
    return upload;
  }

  /**
   * Writes the whole body to the stream. Blocks; not for the event loop.
   *
   * @throws IOException if the stream throws it, or the client has disconnected
   */
  void transferTo(OutputStream out) throws IOException {
    try {
      for (byte[] chunk = chunks.take(); chunk.length > 0; chunk = chunks.take()) {
        out.write(chunk);
        if (chunks.isEmpty() && paused.getAndSet(false)) {
          exchange.onLoop(() -> exchange.request().setPaused(false));
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the agent has interrupted the transfer");
    }
    if (aborted) {
      throw new EOFException("the client has disconnected");
    }
  }

  /** Answers a failure, perhaps while the client still sends. Called on the event loop. */
  void refuse(HttpProblem problem) {
    ResponseContent answer = problem.content();
    if (ended) {
      exchange.answer(answer);
    } else {
      abort();
      RequestBodies.refuseEarly(exchange, answer);
      exchange.request().setPaused(false);
    }
  }

  private void watch() {
    timer =
        exchange.later(
            HttpLimits.REQUEST_TIMEOUT,
            () -> {
              if (received - receivedBefore < HttpLimits.MIN_PROGRESS) {
                exchange.request().abort();
                abort();
              } else {
                receivedBefore = received;
                watch();
              }
            });
  }

  private void add(Buffer chunk) {
    if (ended || chunk.length() == 0) {
      return;
    }
    received += chunk.length();
    // Set before the chunk is added, so that the thread sees it after its last chunk.
    if (chunks.size() >= MAX_WAITING) {
      paused.set(true);
      exchange.request().setPaused(true);
    }
    chunks.add(chunk.getBytes());
  }

  private void finish() {
    exchange.arrived();
    end();
  }

  private void abort() {
    if (!ended) {
      aborted = true;
      end();
    }
  }

  private void end() {
    ended = true;
    exchange.cancel(timer);
    chunks.add(END);
  }
}
