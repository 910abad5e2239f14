package io.discovery.api;

import io.discovery.acl.Caller;
import io.discovery.api.http.ClientConnection;
import io.discovery.api.http.Request;
import io.discovery.api.http.RequestLog;
import io.discovery.api.http.Response;
import io.discovery.checks.CheckRunners;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import org.jspecify.annotations.Nullable;

/** A request that a client has sent to this agent, and the response to it. */
final class DirectExchange implements Request, Response {
  /**
   * A checked service can redirect its check to this API, and must not gain the agent's permissions
   * by that.
   */
  private static final CharSequence CHECK = HttpHeaders.createOptimized(CheckRunners.CHECK_HEADER);

  private static final Caller OF_CHECKS = new Caller.Host("of an HTTP check", false);

  private final ClientConnection connection;
  private final HttpServerRequest request;
  private final HttpServerResponse response;
  private final HttpCounters counters;
  private final @Nullable RequestLog log;

  DirectExchange(HttpServerRequest request, ClientConnection connection, HttpCounters counters) {
    this.connection = connection;
    this.counters = counters;
    this.request = request;
    this.response = request.response();
    log = RequestLog.of(request);
    if (log != null) {
      onClose(() -> {});
    }
  }

  @Override
  public String method() {
    return request.method().name();
  }

  @Override
  public String uri() {
    String target = request.uri();
    String path = target.startsWith("/") ? null : request.path();
    if (path == null) {
      return target;
    }
    // A client may send the whole URL (RFC 9112, section 3.2.2), but other agents expect a path.
    return request.query() == null ? path : path + "?" + request.query();
  }

  @Override
  public @Nullable String path() {
    return request.path();
  }

  @Override
  public @Nullable String query() {
    return request.query();
  }

  @Override
  public @Nullable String getHeader(CharSequence name) {
    return request.getHeader(name);
  }

  @Override
  public boolean hasBody() {
    return request.headers().contains(HttpHeaders.CONTENT_LENGTH)
        || request.headers().contains(HttpHeaders.TRANSFER_ENCODING);
  }

  @Override
  public void receive(Handler<Buffer> chunks, Runnable whole) {
    request.handler(chunks);
    request.endHandler(_ -> whole.run());
  }

  @Override
  public void writeContinue() {
    var _ = response.writeContinue();
  }

  @Override
  public void abort() {
    var _ = request.connection().close();
  }

  @Override
  public Response response() {
    return this;
  }

  @Override
  public void putHeader(CharSequence name, CharSequence value) {
    response.putHeader(name, value);
  }

  @Override
  public @Nullable MultiMap emptyHeaders() {
    MultiMap headers = response.headers();
    return headers.isEmpty() ? headers : null;
  }

  @Override
  public void setStatusCode(int status) {
    response.setStatusCode(status);
  }

  @Override
  public void begin() {
    response.setChunked(true);
  }

  @Override
  public void sendHead() {
    var _ = response.writeHead();
  }

  @Override
  public Future<Void> write(Buffer piece) {
    return response.write(piece);
  }

  @Override
  public Future<Void> end(Buffer last) {
    counters.answered(response.getStatusCode());
    if (log != null) {
      log.finished(response.getStatusCode());
    }
    return response.end(last);
  }

  @Override
  public boolean isOver() {
    return response.ended() || response.closed();
  }

  @Override
  public void onClose(Runnable gone) {
    response.closeHandler(_ -> closed(gone));
    response.exceptionHandler(_ -> closed(gone));
  }

  private void closed(Runnable gone) {
    if (log != null) {
      log.closed();
    }
    gone.run();
  }

  @Override
  public Caller caller() {
    return request.headers().contains(CHECK) ? OF_CHECKS : connection.caller();
  }

  @Override
  public ClientConnection connection() {
    return connection;
  }

  @Override
  public void setPaused(boolean paused) {
    if (request.isEnded()) {
      return;
    }
    if (paused) {
      request.pause();
    } else {
      request.resume();
    }
  }
}
