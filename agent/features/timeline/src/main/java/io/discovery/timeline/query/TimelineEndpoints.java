package io.discovery.timeline.query;

import io.discovery.acl.Requirement;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Query;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.http.UnknownNames;
import io.discovery.api.model.LastChangeJson;
import io.discovery.api.parts.AgentParts;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.Threads;
import io.discovery.timeline.core.Event.Counts;
import io.discovery.timeline.core.EventVisibility;
import io.discovery.timeline.core.derive.Derivation;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The routes that ask the timeline. A server answers from its own disk, also without a leader.
 *
 * @param source null on a client agent, which forwards the requests
 */
public record TimelineEndpoints(AgentParts agent, @Nullable EventSource source, Scheduler scheduler)
    implements Endpoints {
  private static final Duration DAY = Duration.ofDays(1);

  /** Whoever asks who wrote a key rarely knows when. */
  private static final Duration FOR_KEYS = Duration.ofDays(30);

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** Together more than the three seconds after which the events of an entry can be read. */
  private static final int ATTEMPTS = 14;

  private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(250);

  @Override
  public void addTo(Routes routes) {
    routes
        .at("", Route.Scope.CLUSTER)
        .get(TimelineJson.EVENTS, Permission.NODE_READ, this::events, "What has happened.")
        .get(
            TimelineJson.AVAILABILITY,
            Permission.SERVICE_READ,
            this::availability,
            "How available a service was.")
        .get(
            LastChangeJson.PATH,
            Permission.NODE_READ,
            this::lastChange,
            "The last change before a failure.");
  }

  private void events(HttpExchange exchange) {
    Query query = exchange.query();
    EventFilter filter = EventFilter.of(query);
    // An empty list would claim that nothing has happened.
    requireNamed(exchange, Resource.SERVICE, filter.service());
    requireNamed(exchange, Resource.NODE, filter.node());
    requireNamed(exchange, Resource.KEY, filter.key());
    EventPage page =
        new EventPage(
            TimeRange.of(query, scheduler.millis(), filter.key().isEmpty() ? DAY : FOR_KEYS),
            filter,
            visibility(exchange),
            query.text("cursor"),
            number(query, "limit", EventPage.USUAL_LIMIT, EventPage.MAX_LIMIT),
            !query.flag("repeats"));
    exchange.after(
        read(exchange, page::read),
        found ->
            exchange.json(
                found.events().isEmpty() ? found.withNotes(notes(exchange, filter)) : found));
  }

  private List<String> notes(HttpExchange exchange, EventFilter filter) {
    UnknownNames names = new UnknownNames(exchange, agent.state().registry());
    return Stream.concat(
            names.ofService(filter.service()).stream(), names.ofNode(filter.node()).stream())
        .toList();
  }

  private void availability(HttpExchange exchange) {
    String service = exchange.tail("Missing service name");
    exchange.require(Requirement.read(Resource.SERVICE, service));
    // The counts include every machine.
    exchange.require(Requirement.readAll(Resource.NODE));
    answerAvailability(exchange, service, agent.state(), ATTEMPTS);
  }

  /** The state tells the past only once the timeline has the event that has led to it. */
  private void answerAvailability(
      HttpExchange exchange, String service, Snapshot state, int attempts) {
    boolean recorded =
        stored().recordedIndex().getAsLong()
            >= state.registry().indexOfService(FoldedNames.fold(service));
    var question =
        new Availability.Question(
            service,
            TimeRange.of(exchange.query(), scheduler.millis(), DAY),
            number(exchange.query(), "steps", HealthSteps.USUAL, HealthSteps.MOST),
            visibility(exchange),
            recorded ? counts(state, service) : null);
    Runnable again = () -> answerAvailability(exchange, service, state, attempts - 1);
    exchange.after(
        read(exchange, question::answer),
        found -> {
          if (!recorded && attempts > 1 && found.steps().getLast().healthy() == null) {
            var _ = exchange.later(BETWEEN_ATTEMPTS, () -> exchange.guarded(again));
          } else {
            exchange.json(found);
          }
        });
  }

  private Counts counts(Snapshot state, String service) {
    return Derivation.counts(state, service, agent.settings().page().onlyPassing());
  }

  private void lastChange(HttpExchange exchange) {
    String node = exchange.query().text("node");
    if (node.isEmpty()) {
      throw HttpProblem.bad("Missing node name: add ?node=NAME");
    }
    requireNamed(exchange, Resource.NODE, node);
    LastChange search = new LastChange(node, exchange.query().text("id"), visibility(exchange));
    exchange.after(read(exchange, search::read), exchange::json);
  }

  private EventSource stored() {
    if (source == null) {
      throw HttpProblem.notFound("only servers store the timeline");
    }
    return source;
  }

  private static void requireNamed(HttpExchange exchange, Resource resource, String name) {
    if (!name.isEmpty()) {
      exchange.require(Requirement.read(resource, name));
    }
  }

  private static EventVisibility visibility(HttpExchange exchange) {
    return new EventVisibility(
        exchange.grant().effective(),
        exchange.access().config().acl().keyList(),
        Objects.requireNonNullElse(exchange.request().originNode(), exchange.node()));
  }

  private static int number(Query query, String name, int usual, int most) {
    long given = Objects.requireNonNullElse(query.unsigned(name), (long) usual);
    if (given < 1 || given > most) {
      throw HttpProblem.bad("Invalid " + name + ": write a number from 1 to " + most);
    }
    return (int) given;
  }

  /** Reads on a thread for files, until the client is gone or the time is up. */
  private <T> CompletableFuture<T> read(HttpExchange exchange, Function<Reading, T> question) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    EventSource events = stored();
    Runnable giveUp =
        () ->
            answer.completeExceptionally(
                new HttpProblem(
                    503,
                    "the server %s cannot read its timeline in time: select less, or check its disk"
                        .formatted(agent.node())));
    exchange.response().onClose(giveUp);
    Scheduler.Timer timer = scheduler.after(TIMEOUT, giveUp);
    try {
      var _ =
          answer.completeAsync(
              () -> question.apply(new Reading(events, scheduler.millis(), answer::isDone)),
              Threads.forFiles("timeline-read"));
    } catch (RejectedExecutionException e) {
      giveUp.run();
    }
    return answer.whenComplete((_, _) -> timer.cancel());
  }
}
