package io.discovery.api.http;

import io.discovery.api.json.JsonPieces;
import io.discovery.os.vertx.VertxInternals;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Objects;

/**
 * Sends a long body. Each piece is encoded when the client has accepted the one before, and the
 * event loop serves other clients in between. Belongs to one event loop.
 */
final class StreamedBody {
  private static final System.Logger LOG = System.getLogger("io.discovery.http");

  /** Size of a piece, bytes: it is encoded within some milliseconds. */
  private static final int PIECE_BYTES = 256 << 10;

  private final Request request;
  private final JsonPieces rest;
  private final Context loop = Objects.requireNonNull(Vertx.currentContext());
  private final Promise<Void> sent = Promise.promise();
  private final ByteArrayOutputStream piece = new ByteArrayOutputStream();

  /** Writes to {@link #piece}, with or without compression. */
  private final OutputStream encoder;

  /** What is encoded, but not sent yet. */
  private ByteBuffer pending;

  private StreamedBody(Request request, byte[] first, JsonPieces rest, boolean gzip)
      throws IOException {
    this.request = request;
    this.rest = rest;
    encoder = gzip ? new ResponseWriter.FastGzip(piece) : piece;
    pending = ByteBuffer.wrap(first);
  }

  /** Completes once the client has received the body or disconnected. */
  static Future<Void> send(Request request, byte[] first, JsonPieces rest) {
    Response response = request.response();
    boolean gzip = ResponseWriter.wantsGzip(request);
    if (gzip) {
      response.putHeader(HttpHeaders.CONTENT_ENCODING, ResponseWriter.GZIP);
    }
    StreamedBody body;
    try {
      body = new StreamedBody(request, first, rest, gzip);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory failed", e);
    }
    response.begin();
    body.proceed();
    return body.sent.future();
  }

  private void proceed() {
    try {
      if (request.response().isOver()) {
        encoder.close();
        sent.complete();
      } else {
        sendPiece();
      }
    } catch (HttpProblem e) {
      LOG.log(System.Logger.Level.WARNING, "http answer aborted: " + e.getMessage());
      abort();
    } catch (IOException | RuntimeException bug) {
      LOG.log(System.Logger.Level.ERROR, "http request failed path=" + request.path(), bug);
      abort();
    }
  }

  private void sendPiece() throws IOException {
    if (!pending.hasRemaining()) {
      pending = ByteBuffer.wrap(rest.next(PIECE_BYTES));
    }
    int length = Math.min(pending.remaining(), PIECE_BYTES);
    encoder.write(pending.array(), pending.position(), length);
    pending.position(pending.position() + length);
    if (!pending.hasRemaining() && rest.isComplete()) {
      encoder.close();
      request.response().end(taken()).onComplete(_ -> sent.complete());
      return;
    }
    Future<Void> accepted =
        piece.size() == 0 ? Future.succeededFuture() : request.response().write(taken());
    accepted.onComplete(done -> {
      if (done.failed()) {
        abort();
      } else {
        // Unlike a task, a timer lets the loop poll its connections first.
        loop.owner().setTimer(1, _ -> proceed());
      }
    });
  }

  private Buffer taken() {
    Buffer bytes = VertxInternals.wrapped(piece.toByteArray());
    piece.reset();
    return bytes;
  }

  /** The status is sent, so only a closed connection tells the client of the missing rest. */
  private void abort() {
    request.abort();
    sent.tryComplete();
  }
}
