package io.discovery.command;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Iterator;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Requests over a Unix domain socket, which the JDK's HTTP clients cannot use. Vert.x is loaded
 * with this class, so other addresses do not wait for it.
 */
final class UnixRequests {
  private static final int PIECE_BYTES = 64 << 10;
  private static final Vertx VERTX = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));

  private UnixRequests() {}

  static Connection.Incoming open(
      Connection to, String method, String target, @Nullable InputStream body, long length)
      throws IOException {
    RequestOptions options =
        new RequestOptions()
            .setServer(
                SocketAddress.domainSocketAddress(
                    to.url().base().substring(AgentUrl.UNIX.length())))
            .setHost("localhost")
            .setMethod(HttpMethod.valueOf(method))
            .setURI(target)
            .setIdleTimeout(to.readTimeout().toMillis())
            .putHeader("Content-Length", Long.toString(length));
    to.headers(method).forEach(options::putHeader);
    // The timeout of the request ends with the head of the response; this one limits the body.
    int stalled = Math.toIntExact(2 * to.readTimeout().toSeconds());
    // With keep-alive: if the agent closed the connection, Vert.x would drop what a slow reader has
    // not taken yet.
    HttpClient client = VERTX.createHttpClient(new HttpClientOptions().setIdleTimeout(stalled));
    return blocking(() -> {
      HttpClientRequest request = client.request(options).await();
      // The response has the same failure. Without a handler, Vert.x would also log it.
      request.exceptionHandler(_ -> {});
      Future<Connection.Incoming> response =
          request
              .response()
              .map(head ->
                  new Connection.Incoming(
                      head.statusCode(),
                      head::getHeader,
                      new Body(client, head.blockingStream().iterator())));
      for (long sent = 0; body != null && sent < length; sent += PIECE_BYTES) {
        request.write(Buffer.buffer(body.readNBytes(PIECE_BYTES))).await();
      }
      return request.end().transform(_ -> response).await();
    });
  }

  /** Vert.x throws the cause of a failure without declaring it, and Netty wraps the JDK's. */
  private static <T> T blocking(Callable<T> call) throws IOException {
    try {
      return call.call();
    } catch (TimeoutException e) {
      throw new IOException("timed out", e);
    } catch (Exception e) {
      throw new IOException((e.getCause() == null ? e : e.getCause()).getMessage(), e);
    }
  }

  /** The body of a response. An early end is an error, so that no backup is truncated silently. */
  private static final class Body extends InputStream {
    private final HttpClient client;
    private final Iterator<Buffer> pieces;
    private InputStream piece = InputStream.nullInputStream();

    Body(HttpClient client, Iterator<Buffer> pieces) {
      this.client = client;
      this.pieces = pieces;
    }

    @Override
    public int read() throws IOException {
      return current().read();
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
      return current().read(to, offset, length);
    }

    private InputStream current() throws IOException {
      while (piece.available() == 0 && blocking(pieces::hasNext)) {
        piece = new ByteArrayInputStream(blocking(pieces::next).getBytes());
      }
      return piece;
    }

    @Override
    public void close() {
      var _ = client.close();
    }
  }
}
