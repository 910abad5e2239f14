package io.discovery.api;

import io.discovery.acl.Caller;
import io.discovery.acl.Credential;
import io.discovery.api.http.Request;
import io.discovery.api.http.Response;
import io.discovery.api.http.ResponseWriter;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.os.vertx.VertxInternals;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A request that another agent forwards, and the response to it. The parts of a response wait here
 * until the other agent requests them, and the producer of the response waits as well. Belongs to
 * the API's event loop, except {@link #next}.
 */
final class ForwardedExchange implements Request, Response, ResponsePart.Continuation {
  private static final String CANCELLED = "the requesting agent no longer waits for the response";

  /**
   * A piece of the response.
   *
   * @param taken completes once the piece has been passed on
   */
  private record Piece(Buffer bytes, Promise<Void> taken) {}

  private final ForwardedRequest request;
  private final Context loop;
  private final SentAnswers sent;
  private final CompletableFuture<ForwardedResponse> answer = new CompletableFuture<>();
  private final List<ForwardedRequest.Header> headers = new ArrayList<>();
  private final Deque<Piece> pieces = new ArrayDeque<>();
  private int status = 200;
  private boolean whole;
  private boolean closed;
  private Runnable onClose = () -> {};

  /** Completes with the next part; null while no part is requested. */
  private @Nullable CompletableFuture<ResponsePart> nextPart;

  ForwardedExchange(ForwardedRequest request, Context loop, SentAnswers sent) {
    this.sent = sent;
    this.request = request;
    this.loop = loop;
    var _ =
        answer.whenComplete((_, _) -> {
          if (answer.isCancelled()) {
            drop();
          }
        });
  }

  /** The response; the requesting agent cancels it when it no longer waits. */
  CompletableFuture<ForwardedResponse> answer() {
    return answer;
  }

  @Override
  public String method() {
    return request.method();
  }

  @Override
  public String uri() {
    return request.target();
  }

  @Override
  public String path() {
    int question = request.target().indexOf('?');
    return question < 0 ? request.target() : request.target().substring(0, question);
  }

  @Override
  public @Nullable String query() {
    int question = request.target().indexOf('?');
    return question < 0 ? null : request.target().substring(question + 1);
  }

  @Override
  public @Nullable String getHeader(CharSequence name) {
    for (ForwardedRequest.Header each : request.headers()) {
      if (each.name().equalsIgnoreCase(name.toString())) {
        return each.value();
      }
    }
    return null;
  }

  @Override
  public boolean hasBody() {
    return request.body().length > 0;
  }

  @Override
  public void receive(Handler<Buffer> chunks, Runnable all) {
    if (hasBody()) {
      chunks.handle(VertxInternals.wrapped(request.body()));
    }
    all.run();
  }

  @Override
  public void writeContinue() {
    // The whole body has arrived already.
  }

  @Override
  public String originNode() {
    return request.node();
  }

  @Override
  public boolean isFromRemoteAgent() {
    return !request.about().isEmpty();
  }

  @Override
  public void abort() {
    if (!whole) {
      close();
      answer.completeExceptionally(new IllegalStateException("the response was aborted"));
    }
  }

  @Override
  public Response response() {
    return this;
  }

  @Override
  public void putHeader(CharSequence name, CharSequence value) {
    if (HttpHeaders.CONNECTION.toString().equalsIgnoreCase(name.toString())) {
      return; // concerns only the connection between the client and its agent
    }
    headers.removeIf(each -> each.name().equalsIgnoreCase(name.toString()));
    headers.add(new ForwardedRequest.Header(name.toString(), value.toString()));
  }

  @Override
  public void setStatusCode(int code) {
    status = code;
  }

  @Override
  public void begin() {
    // Any response may consist of several parts.
  }

  @Override
  public Future<Void> write(Buffer piece) {
    if (closed) {
      return Future.failedFuture(CANCELLED);
    }
    Promise<Void> taken = Promise.promise();
    pieces.add(new Piece(piece, taken));
    deliver();
    return taken.future();
  }

  @Override
  public boolean encodesWholeBody() {
    return getHeader(SentAnswers.BASE) != null;
  }

  private Buffer encode(Buffer body) {
    String base = getHeader(SentAnswers.BASE);
    String encoding = HttpHeaders.CONTENT_ENCODING.toString();
    // An older server of another datacenter compresses by itself.
    if (base == null
        || body.length() == 0
        || headers.stream().anyMatch(each -> each.name().equalsIgnoreCase(encoding))) {
      return body;
    }
    boolean gzip = ResponseWriter.wantsGzip(this);
    if (gzip) {
      putHeader(encoding, ResponseWriter.GZIP);
    }
    return VertxInternals.wrapped(sent.encode(body.getBytes(), base, this).encoded(gzip));
  }

  @Override
  public Future<Void> end(Buffer rest) {
    if (closed) {
      return Future.failedFuture(CANCELLED);
    }
    Buffer last = answer.isDone() ? rest : encode(rest);
    // The bytes are not copied: many responses may share them.
    Promise<Void> taken = Promise.promise();
    int at = 0;
    do {
      int end = Math.min(last.length(), at + ResponsePart.LONGEST);
      pieces.add(new Piece(last.slice(at, end), end == last.length() ? taken : Promise.promise()));
      at = end;
    } while (at < last.length());
    whole = true;
    deliver();
    return taken.future();
  }

  @Override
  public boolean isOver() {
    return whole || closed;
  }

  @Override
  public void onClose(Runnable gone) {
    onClose = gone;
  }

  /** Passes the pending pieces to the requesting agent if it waits for them. */
  private void deliver() {
    if (!answer.isDone()) {
      answer.complete(new ForwardedResponse(status, headers, takePart(), request.about()));
      return;
    }
    CompletableFuture<ResponsePart> waiting = nextPart;
    if (waiting != null && (!pieces.isEmpty() || whole)) {
      nextPart = null;
      waiting.complete(takePart());
    }
  }

  private ResponsePart takePart() {
    Buffer all = Buffer.buffer();
    while (!pieces.isEmpty()
        && (all.length() == 0
            || all.length() + pieces.getFirst().bytes().length() <= ResponsePart.LONGEST)) {
      Piece next = pieces.remove();
      all.appendBuffer(next.bytes());
      next.taken().complete();
    }
    return new ResponsePart(all.getBytes(), pieces.isEmpty() && whole ? null : this);
  }

  @Override
  public CompletionStage<ResponsePart> next() {
    CompletableFuture<ResponsePart> next = new CompletableFuture<>();
    var _ =
        next.whenComplete((_, _) -> {
          if (next.isCancelled()) {
            drop();
          }
        });
    loop.runOnContext(_ -> {
      if (closed) {
        next.completeExceptionally(new IllegalStateException("the response was aborted"));
      } else {
        nextPart = next;
        deliver();
      }
    });
    return next;
  }

  @Override
  public void drop() {
    loop.runOnContext(_ -> close());
  }

  private void close() {
    if (!closed) {
      closed = true;
      pieces.forEach(each -> each.taken().fail(CANCELLED));
      pieces.clear();
      CompletableFuture<ResponsePart> waiting = nextPart;
      if (waiting != null) {
        waiting.completeExceptionally(new IllegalStateException("the response was aborted"));
      }
      onClose.run();
    }
  }

  @Override
  public Caller caller() {
    return request.caller();
  }

  @Override
  public Credential.@Nullable Agent via() {
    return request.via();
  }
}
