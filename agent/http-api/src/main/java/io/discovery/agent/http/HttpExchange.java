package io.discovery.agent.http;

import io.vertx.core.Context;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** One request and the way to answer it, once. Belongs to the event loop of its connection. */
final class HttpExchange {
  private static final System.Logger LOG = System.getLogger(HttpExchange.class.getName());

  private final Request request;
  private final Context loop;
  private final RequestBodies bodies;
  private final Query query;
  private final String tail;
  private final Runnable arrived;
  private NearSort nearSort = NearSort.NONE;
  private ListFilter listFilter = ListFilter.NONE;
  private boolean confirmed;

  /**
   * @param arrived runs once the whole request has arrived
   */
  HttpExchange(
      Request request,
      Context loop,
      RequestBodies bodies,
      Query query,
      String tail,
      Runnable arrived) {
    this.request = request;
    this.loop = loop;
    this.bodies = bodies;
    this.query = query;
    this.tail = tail;
    this.arrived = arrived;
  }

  /** The same exchange with the parameters and the path tail of its route. */
  HttpExchange with(Query parsed, String rest) {
    HttpExchange read = new HttpExchange(request, loop, bodies, parsed, rest, arrived);
    read.confirmed = confirmed;
    return read;
  }

  /** Records that the published state is as new as the client requires. */
  void confirm() {
    confirmed = true;
  }

  boolean isConfirmed() {
    return confirmed;
  }

  /** The order that the client requests for lists. */
  NearSort nearSort() {
    return nearSort;
  }

  void setNearSort(NearSort order) {
    nearSort = order;
  }

  /** The filter that the client requests for lists. */
  ListFilter listFilter() {
    return listFilter;
  }

  void setListFilter(ListFilter filter) {
    listFilter = filter;
  }

  /** Runs the task on this event loop after the delay; returns the timer for {@link #cancel}. */
  long later(Duration delay, Runnable task) {
    return loop.owner().setTimer(delay.toMillis(), ignored -> task.run());
  }

  void cancel(long timer) {
    loop.owner().cancelTimer(timer);
  }

  /** Runs the task on this event loop. Any thread. */
  void onLoop(Runnable task) {
    loop.runOnContext(ignored -> task.run());
  }

  /** Reports that the whole request has arrived. */
  void arrived() {
    arrived.run();
  }

  Request request() {
    return request;
  }

  Response response() {
    return request.response();
  }

  Query query() {
    return query;
  }

  /** The decoded rest of the path after the route's pattern. */
  String tail() {
    return tail;
  }

  /** Like {@link #tail()}; refuses the request with that message if the rest is empty. */
  String tail(String missing) {
    if (tail.isEmpty()) {
      throw HttpProblem.bad(missing);
    }
    return tail;
  }

  /** Starts a JSON text, which is indented if the client requests it. */
  JsonText json() throws IOException {
    return new JsonText(query.has("pretty"));
  }

  void answer(ResponseContent content) {
    ResponseWriter.send(request, content);
  }

  /** A step in answering the request. */
  interface Step {
    void run() throws IOException;
  }

  /** Runs the step, and answers with an error if it throws. */
  void guarded(Step step) {
    try {
      step.run();
    } catch (HttpProblem problem) {
      answer(ResponseContent.text(problem.status(), problem.responseText()));
    } catch (IOException | RuntimeException | StackOverflowError bug) {
      LOG.log(
          System.Logger.Level.ERROR,
          "http request failed method=" + request.method() + " path=" + request.path(),
          bug);
      answer(
          ResponseContent.text(
              500, "internal error of the agent: see its log, and report this bug"));
    }
  }

  /** Continues with the value of a stage. */
  interface Then<T extends @Nullable Object> {
    void accept(T value) throws IOException;
  }

  /**
   * Continues with the stage's value on this event loop, or answers with its failure. Any thread.
   */
  <T extends @Nullable Object> void after(CompletionStage<T> stage, Then<T> then) {
    stage.whenComplete(
        (value, failure) ->
            loop.runOnContext(
                ignored ->
                    guarded(
                        () -> {
                          if (failure != null) {
                            throw HttpProblem.of(failure);
                          }
                          then.accept(value);
                        })));
  }

  /** Like {@link #after}, for a stage that completes on this event loop: continues immediately. */
  void afterOnLoop(CompletionStage<?> stage, Step then) {
    stage.whenComplete(
        (_, failure) ->
            guarded(
                () -> {
                  if (failure != null) {
                    throw HttpProblem.of(failure);
                  }
                  then.run();
                }));
  }

  /** Continues with the whole body; refuses a body of more than {@code limit} bytes. */
  void body(int limit, Then<byte[]> then) {
    bodies.collect(this, limit, bytes -> guarded(() -> then.accept(bytes)));
  }
}
