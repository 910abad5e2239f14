package io.discovery.api.http;

import io.discovery.acl.AuditedChange;
import io.discovery.acl.Caller;
import io.discovery.acl.CommandRequirements;
import io.discovery.acl.Credential;
import io.discovery.acl.Grant;
import io.discovery.acl.Permissions;
import io.discovery.acl.Requirement;
import io.discovery.acl.Visibility;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.access.AccessControl;
import io.discovery.catalog.Command;
import io.discovery.catalog.Origin;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.acl.AclToken;
import io.discovery.catalog.refusal.RefusalCode;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One request and the way to answer it, once. Belongs to the event loop of its connection. */
public final class HttpExchange {
  private static final System.Logger LOG = System.getLogger("io.discovery.http");

  private final Request request;
  private final Context loop;
  private final RequestBodies bodies;
  private final Query query;
  private final String tail;
  private final Runnable arrived;
  private NearSort nearSort = NearSort.NONE;
  private Predicate<Record> listFilter = ListFilter.NONE;
  private boolean confirmed;
  private final Authentication authentication;
  private Grant grant = Grant.NOTHING;

  private final RequestAudit audit;

  /** Whether the request was counted as one that only the permissive mode allows. */
  private boolean tolerated;

  private @Nullable Runnable streamEnded;

  /**
   * @param arrived runs once the whole request has arrived
   */
  public HttpExchange(
      Request request,
      Context loop,
      RequestBodies bodies,
      Query query,
      String tail,
      Runnable arrived,
      Authentication authentication) {
    this.authentication = authentication;
    this.request = request;
    this.loop = loop;
    this.bodies = bodies;
    this.query = query;
    this.tail = tail;
    this.arrived = arrived;
    audit = new RequestAudit(request, authentication.access().audit());
  }

  /** The same exchange with the parameters and the path tail of its route. */
  public HttpExchange with(Query parsed, String rest) {
    HttpExchange read =
        new HttpExchange(request, loop, bodies, parsed, rest, arrived, authentication);
    read.confirmed = confirmed;
    return read;
  }

  /** Records that the published state is as new as the client requires. */
  public void confirm() {
    confirmed = true;
  }

  public boolean isConfirmed() {
    return confirmed;
  }

  /** The order that the client requests for lists. */
  public NearSort nearSort() {
    return nearSort;
  }

  public void setNearSort(NearSort order) {
    nearSort = order;
  }

  /** The filter that the client requests for lists. */
  public Predicate<Record> listFilter() {
    return listFilter;
  }

  /** Reads the filter; refuses one that the route does not accept. */
  public void useFilterOf(Route row) {
    listFilter = ListFilter.of(query, row);
  }

  /** Runs the task on this event loop after the delay; returns the timer for {@link #cancel}. */
  public long later(Duration delay, Runnable task) {
    return loop.owner().setTimer(Math.max(1, delay.toMillis()), ignored -> task.run());
  }

  public void cancel(long timer) {
    loop.owner().cancelTimer(timer);
  }

  /** Runs the task on this event loop. Any thread. */
  public void onLoop(Runnable task) {
    loop.runOnContext(ignored -> task.run());
  }

  /** Reports that the whole request has arrived. */
  public void arrived() {
    arrived.run();
  }

  public Request request() {
    return request;
  }

  public Response response() {
    return request.response();
  }

  public Query query() {
    return query;
  }

  /** The decoded rest of the path after the route's pattern. */
  public String tail() {
    return tail;
  }

  /** Like {@link #tail()}; refuses the request with that message if the rest is empty. */
  public String tail(String missing) {
    if (tail.isEmpty()) {
      throw HttpProblem.bad(missing);
    }
    return tail;
  }

  /** Answers with the value as JSON, indented if the client requests it. */
  public void json(@Nullable Object value) {
    json(200, value);
  }

  public void json(int status, @Nullable Object value) {
    answer(ResponseContent.json(status, ResponseContent.Kind.JSON, value, query.has("pretty")));
  }

  /** Answers without a body once the stage has completed, or with its failure. */
  public void answerAfter(CompletionStage<?> stage) {
    after(stage, _ -> answer(ResponseContent.EMPTY));
  }

  /**
   * Sends the head of a body without an end. A later {@link #answer} becomes its last piece.
   *
   * @param ended runs after that, or when the client disconnects; perhaps more than once
   */
  public void beginStream(Runnable ended) {
    streamEnded = ended;
    response().begin();
    response().onClose(ended);
    var _ = response().write(Buffer.buffer());
  }

  public void answer(ResponseContent content) {
    if (streamEnded != null) {
      streamEnded.run();
      if (!response().isOver()) {
        var _ = response().end(Buffer.buffer(content.bytes()).appendString("\n"));
      }
      return;
    }
    audit(content.status());
    ResponseWriter.send(request, content);
  }

  /** Runs the step, and answers with an error if it throws. */
  public void guarded(Runnable step) {
    try {
      step.run();
    } catch (HttpProblem problem) {
      answer(problem.content());
    } catch (RuntimeException | StackOverflowError bug) {
      LOG.log(
          System.Logger.Level.ERROR,
          "http request failed method=" + request.method() + " path=" + request.path(),
          bug);
      answer(
          ResponseContent.text(
              500, "internal error of the agent: see its log, and report this bug"));
    }
  }

  /**
   * Continues with the stage's value on this event loop, or answers with its failure. Any thread.
   */
  public <T extends @Nullable Object> void after(CompletionStage<T> stage, Consumer<T> then) {
    stage.whenComplete(
        (value, failure) -> onLoop(() -> proceed(failure, () -> then.accept(value))));
  }

  /** Like {@link #after}, for a stage that completes on this event loop: continues immediately. */
  public void afterOnLoop(CompletionStage<?> stage, Runnable then) {
    stage.whenComplete((_, failure) -> proceed(failure, then));
  }

  private void proceed(@Nullable Throwable failure, Runnable then) {
    guarded(() -> {
      if (failure != null) {
        throw HttpProblem.of(failure);
      }
      then.run();
    });
  }

  /** Continues with the whole body; refuses a body of more than {@code limit} bytes. */
  public void body(int limit, Consumer<byte[]> then) {
    bodies.collect(this, limit, bytes -> guarded(() -> then.accept(bytes)));
  }

  /** Like {@link #after}, before the body is read. Continues at once if the value is there. */
  public <T extends @Nullable Object> void afterPaused(
      CompletableFuture<T> stage, Consumer<T> then) {
    if (stage.state() == Future.State.SUCCESS) {
      then.accept(stage.resultNow());
      return;
    }
    request.setPaused(true);
    after(
        stage.handle((_, failure) -> Optional.ofNullable(failure)),
        failure -> {
          // The body arrives in a later task of the event loop.
          request.setPaused(false);
          if (failure.isPresent()) {
            throw HttpProblem.of(failure.get());
          }
          if (!response().isOver()) {
            then.accept(stage.resultNow());
          }
        });
  }

  /** The permissions of the request: none until it is authenticated. */
  public Grant grant() {
    return grant;
  }

  void setGrant(Grant found) {
    grant = found;
  }

  public AccessControl access() {
    return authentication.access();
  }

  /** The secret of the token in effect. */
  public String secret() {
    return authentication.secret(this);
  }

  /** Runs the step with the permissions that the client has now, after it has waited. */
  public void reauthenticated(Runnable step) {
    authenticated(/* forWrite= */ false, step);
  }

  /** Runs the step with the permissions that a read or a write of the client would have. */
  public void authenticated(boolean forWrite, Runnable step) {
    guarded(() ->
        authentication.authenticate(
            this,
            forWrite,
            () -> {
              requireKnownToken();
              step.run();
            }));
  }

  /** Refuses a token that does not exist, in Consul's words. */
  public void requireKnownToken() {
    if (grant.effective() == Permissions.BuiltIn.NONE && access().settings().acls()) {
      throw new HttpProblem(403, "ACL not found");
    }
  }

  /** Refuses the request unless the client has the permission. */
  public void require(Requirement requirement) {
    if (grant.permitted().allows(requirement)
        || (tolerated && grant.effective().allows(requirement))) {
      return;
    }
    Credential.Agent via = request.via();
    String denial =
        access().denial(request.caller(), via == null ? null : via.caller(), grant, requirement);
    if (denial != null) {
      audit.pending = false;
      throw new HttpProblem(403, RefusalCode.PERMISSION_DENIED, denial);
    }
    tolerated = true;
  }

  /** The name of this agent's node. */
  public String node() {
    return authentication.node();
  }

  /**
   * Refuses the request unless the client may write something on this agent's node.
   *
   * @param service name of a service; empty for the node itself
   */
  public void requireLocalWrite(String service) {
    String node = authentication.node();
    require(
        service.isEmpty()
            ? Requirement.write(Resource.NODE, node)
            : new Requirement.Instance(node, service, false));
    audit.object = service;
  }

  /** Refuses the request unless the client may read all nodes and services. */
  public void requireWholeRegistry() {
    require(Requirement.readAll(Resource.NODE));
    require(Requirement.readAll(Resource.SERVICE));
  }

  /**
   * Whether an element of a list is shown to the client; if not, the answer is marked as filtered.
   */
  public boolean shows(Requirement requirement) {
    if (!grant.effective().allows(requirement)) {
      markFiltered();
      return false;
    }
    require(requirement);
    return true;
  }

  /** Like {@link #shows}, for a service of this agent, or for its node if the name is empty. */
  public boolean showsLocal(String service) {
    return shows(Visibility.ofEntry(authentication.node(), service));
  }

  /** As in Consul, a client without a token does not learn that something hidden exists. */
  public void markFiltered() {
    if (!grant.accessor().equals(AclToken.ANONYMOUS_ID) && !response().isOver()) {
      response().putHeader("X-Consul-Results-Filtered-By-ACLs", "true");
    }
  }

  /** Submits a command if the client may, and records it in the audit log. */
  public CompletionStage<CatalogAccess.Applied> submit(CatalogAccess catalog, Command command) {
    Snapshot state = catalog.published().snapshot();
    if (!(command instanceof Command.AclBootstrap && grant.mayBootstrap())) {
      CommandRequirements.ofClient(command, state).forEach(this::require);
    }
    Credential.Agent via = request.via();
    requireUnreserved(request.caller(), command, state);
    if (via != null) {
      requireUnreserved(via.caller(), command, state);
    }
    return audit.submitted(
        AuditedChange.of(command, state), grant, catalog.submit(command, secret(), origin()));
  }

  /** The client, for the log entries of its commands. */
  public Origin origin() {
    return audit.origin(node(), grant);
  }

  private void requireUnreserved(Caller writer, Command command, Snapshot state) {
    String denial = access().reservations().denial(writer, command, state);
    if (denial != null) {
      audit.pending = false;
      throw new HttpProblem(403, RefusalCode.NAME_RESERVED, denial);
    }
  }

  /** Like {@link #submit}; answers whether the command has taken effect. */
  public void write(
      CatalogAccess catalog, Command command, Function<String, HttpProblem> whenRefused) {
    after(submit(catalog, command), done -> answer(ResponseContent.of(done.result(), whenRefused)));
  }

  /** The author that the client names in at most so many characters, or else the client. */
  public String author(int longest) {
    String given = query.line("author", longest);
    return given.isBlank() ? request.caller().toString() : given;
  }

  /** Sets whether the answer is recorded in the audit log. */
  public void setAudited(boolean wanted) {
    audit.pending = wanted;
  }

  /** Records the request in the audit log if that is still to be done. */
  public void audit(int status) {
    audit.answered(status, grant);
  }
}
