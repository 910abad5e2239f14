package io.discovery.api;

import io.discovery.acl.AuditedChange;
import io.discovery.acl.CommandRequirements;
import io.discovery.acl.Credential;
import io.discovery.acl.Grant;
import io.discovery.acl.Permissions;
import io.discovery.acl.Requirement;
import io.discovery.acl.Visibility;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.access.AccessControl;
import io.discovery.backend.access.AuditEvent;
import io.discovery.catalog.AclRule.Resource;
import io.discovery.catalog.AclToken;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.vertx.core.Context;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** One request and the way to answer it, once. Belongs to the event loop of its connection. */
final class HttpExchange {
  private static final System.Logger LOG = System.getLogger("io.discovery.http");

  private final Request request;
  private final Context loop;
  private final RequestBodies bodies;
  private final Query query;
  private final String tail;
  private final Runnable arrived;
  private NearSort nearSort = NearSort.NONE;
  private ListFilter listFilter = ListFilter.NONE;
  private boolean confirmed;
  private final Authentication authentication;
  private Grant grant = Grant.NOTHING;

  /** Whether the answer is still to be recorded in the audit log, and the object to name there. */
  private boolean audited;

  private String auditedObject = "";

  /** Whether the request was counted as one that only the permissive mode allows. */
  private boolean tolerated;

  /**
   * @param arrived runs once the whole request has arrived
   */
  HttpExchange(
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
  }

  /** The same exchange with the parameters and the path tail of its route. */
  HttpExchange with(Query parsed, String rest) {
    HttpExchange read =
        new HttpExchange(request, loop, bodies, parsed, rest, arrived, authentication);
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
    audit(content.status());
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
  interface Callback<T extends @Nullable Object> {
    void accept(T value) throws IOException;
  }

  /**
   * Continues with the stage's value on this event loop, or answers with its failure. Any thread.
   */
  <T extends @Nullable Object> void after(CompletionStage<T> stage, Callback<T> then) {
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
  void body(int limit, Callback<byte[]> then) {
    bodies.collect(this, limit, bytes -> guarded(() -> then.accept(bytes)));
  }

  /** Like {@link #after}, before the body is read. Continues at once if the value is there. */
  <T extends @Nullable Object> void afterPaused(CompletableFuture<T> stage, Callback<T> then)
      throws IOException {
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
  Grant grant() {
    return grant;
  }

  void setGrant(Grant found) {
    grant = found;
  }

  AccessControl access() {
    return authentication.access();
  }

  /** The secret of the token in effect. */
  String secret() {
    return authentication.secret(this);
  }

  /** Runs the step with the permissions that the client has now, after it has waited. */
  void reauthenticated(Step step) {
    authenticated(/* forWrite= */ false, step);
  }

  /** Runs the step with the permissions that a read or a write of the client would have. */
  void authenticated(boolean forWrite, Step step) {
    guarded(
        () ->
            authentication.authenticate(
                this,
                forWrite,
                () -> {
                  requireKnownToken();
                  step.run();
                }));
  }

  /** Refuses a token that does not exist, in Consul's words. */
  void requireKnownToken() {
    if (grant.effective() == Permissions.BuiltIn.NONE && access().settings().acls()) {
      throw new HttpProblem(403, "ACL not found");
    }
  }

  /** Refuses the request unless the client has the permission. */
  void require(Requirement requirement) {
    if (grant.permitted().allows(requirement)
        || (tolerated && grant.effective().allows(requirement))) {
      return;
    }
    Credential.Agent via = request.via();
    String denial =
        access().denial(request.caller(), via == null ? null : via.caller(), grant, requirement);
    if (denial != null) {
      audited = false;
      throw new HttpProblem(403, denial);
    }
    tolerated = true;
  }

  /**
   * Refuses the request unless the client may write something on this agent's node.
   *
   * @param service name of a service; empty for the node itself
   */
  void requireLocalWrite(String service) {
    String node = authentication.node();
    require(
        service.isEmpty()
            ? Requirement.write(Resource.NODE, node)
            : new Requirement.Instance(node, service, false));
    auditedObject = service;
  }

  /** Refuses the request unless the client may read all nodes and services. */
  void requireWholeRegistry() {
    require(Requirement.readAll(Resource.NODE));
    require(Requirement.readAll(Resource.SERVICE));
  }

  /**
   * Whether an element of a list is shown to the client; if not, the answer is marked as filtered.
   */
  boolean shows(Requirement requirement) {
    if (!grant.effective().allows(requirement)) {
      markFiltered();
      return false;
    }
    require(requirement);
    return true;
  }

  /** Like {@link #shows}, for a service of this agent, or for its node if the name is empty. */
  boolean showsLocal(String service) {
    return shows(Visibility.ofEntry(authentication.node(), service));
  }

  /** As in Consul, a client without a token does not learn that something hidden exists. */
  void markFiltered() {
    if (!grant.accessor().equals(AclToken.ANONYMOUS_ID) && !response().isOver()) {
      response().putHeader("X-Consul-Results-Filtered-By-ACLs", "true");
    }
  }

  /** Submits a command if the client may, and records it in the audit log. */
  CompletionStage<CatalogAccess.Applied> submit(CatalogAccess catalog, Command command) {
    Snapshot state = catalog.published().snapshot();
    if (!(command instanceof Command.AclBootstrap && grant.mayBootstrap())) {
      CommandRequirements.ofClient(command, state).forEach(this::require);
    }
    audited = false;
    return access()
        .audit()
        .add(
            request.caller(),
            via(),
            grant.accessor(),
            AuditedChange.of(command, state),
            catalog.submit(command, secret()));
  }

  /** Sets whether the answer is recorded in the audit log. */
  void setAudited(boolean wanted) {
    audited = wanted;
  }

  /**
   * Records the request in the audit log if that is still to be done. The query may contain
   * secrets.
   */
  void audit(int status) {
    if (audited) {
      audited = false;
      AuditedChange change =
          new AuditedChange(
              request.method() + " " + RequestLog.path(request.path()), auditedObject, 0);
      access()
          .audit()
          .add(
              new AuditEvent(
                  System.currentTimeMillis(),
                  request.caller().toString(),
                  via(),
                  grant.accessor(),
                  change,
                  status == 200 ? "done" : "status " + status,
                  0));
    }
  }

  private String via() {
    return Objects.toString(request.via(), "");
  }
}
