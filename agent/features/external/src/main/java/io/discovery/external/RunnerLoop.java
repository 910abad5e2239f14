package io.discovery.external;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.json.Json;
import io.discovery.api.parts.AgentParts;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.QueryFollower;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.catalog.Command;
import io.discovery.checks.CheckRun;
import io.discovery.checks.CheckRunners;
import io.discovery.checks.OwnFaults;
import io.discovery.external.ExternalJson.RunnerJson;
import io.discovery.external.core.ExternalAssignments;
import io.discovery.external.core.ExternalChecks;
import io.discovery.external.core.ExternalChecks.Event;
import io.discovery.localstate.CommandOutcome;
import io.discovery.localstate.Output;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.os.Failures;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.WarnOnChange;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@link ExternalChecks} on this machine. A probe of the leader starts it; it follows its
 * assignments by one blocking query, and rests once the probes have ended.
 */
final class RunnerLoop {
  private static final System.Logger LOG = System.getLogger("io.discovery.external");
  private static final Duration RETRY = Duration.ofMillis(500);
  private static final Duration REST_AFTER = Duration.ofMinutes(1);
  private static final int MAX_BYTES = 256 << 20;

  /** After a fault of this agent, the leader gives its checks to others for this time. */
  private static final Duration UNFIT = Duration.ofMinutes(1);

  private final AgentParts agent;
  private final QueryFollower.Owner owner;
  private final CheckRunners runners;
  private final Scheduler clock;
  private final Loop loop;
  private final ExternalChecks checks;

  /** Bounded by the runs and requests in progress. */
  private final Queue<Event> events = new ConcurrentLinkedQueue<>();

  private final Map<Long, CheckRun> runs = new HashMap<>();
  private final QueryFollower<ExternalAssignments> query =
      new QueryFollower<>(RETRY, MAX_BYTES, RunnerLoop::parse, ExternalAssignments::index);
  private final WarnOnChange readProblem = new WarnOnChange(LOG);
  private final WarnOnChange reportProblem = new WarnOnChange(LOG);
  private @Nullable ExternalAssignments last;
  private volatile long probedAt;
  private volatile long unfitUntil;
  private volatile boolean ready;
  private volatile int count;
  private volatile List<String> digests = List.of();

  RunnerLoop(AgentParts agent, RequestForwarder api, CheckRunners runners, Scheduler clock) {
    this.agent = agent;
    this.runners = runners;
    this.clock = clock;
    checks = new ExternalChecks(agent.node(), agent.node().hashCode());
    probedAt = clock.nanos();
    loop = clock.loop("external-checks", this::step);
    owner = new QueryFollower.Owner(api, agent.node(), loop);
  }

  /** Sets the declarations that this machine has itself. Any thread. */
  void use(List<ExternalDeclaration> own) {
    Map<String, List<CheckDefinition>> byDigest = new HashMap<>();
    own.stream()
        .filter(each -> each.declared().isLocal())
        .forEach(each -> byDigest.put(each.declared().digest(), each.checks()));
    post(new Event.Copies(byDigest));
    digests = List.copyOf(byDigest.keySet());
  }

  /** Answers a probe of the leader. Any thread. */
  RunnerJson probed() {
    probedAt = clock.nanos();
    if (!ready) {
      loop.wake();
    }
    return new RunnerJson(ready && clock.nanos() >= unfitUntil, count, digests);
  }

  /** Any thread. */
  int count() {
    return count;
  }

  private void post(Event event) {
    events.add(event);
    loop.wake();
  }

  private Duration step() {
    receive();
    for (Event each = events.poll(); each != null; each = events.poll()) {
      apply(each);
    }
    long wakeAt = apply(new Event.TimePassed());
    count = checks.count();
    if (last != null && checks.needsAssignments()) {
      readAgain();
    }
    if (!query.isOpen()) {
      read();
    }
    return clock.until(wakeAt);
  }

  private void receive() {
    QueryFollower.Result<ExternalAssignments> result = query.receive(clock.nanos());
    if (result instanceof QueryFollower.Answered<ExternalAssignments> answer) {
      ready = true;
      last = answer.value();
      readProblem.clear();
      apply(new Event.Assigned(answer.value()));
    } else if (result instanceof QueryFollower.Failed<ExternalAssignments> failure) {
      ready = false;
      failed(readProblem, failure.why());
    }
  }

  private void read() {
    long now = clock.nanos();
    if (count == 0 && now - probedAt > REST_AFTER.toNanos()) {
      ready = false;
      last = null;
      query.cancel();
      return;
    }
    // A client that registers its check again resets the status, and that wakes no query.
    boolean hasRegistered =
        last != null && last.items().stream().anyMatch(ExternalAssignments.Item::registered);
    String target = "/v1/external/runner/" + PercentEncoding.encode(agent.node());
    query.follow(now, owner, target, hasRegistered ? "10s" : "1m");
  }

  private static ExternalAssignments parse(ForwardedResponse response, byte[] body) {
    if (response.status() != 200) {
      throw new IllegalStateException(new String(body, StandardCharsets.UTF_8).strip());
    }
    return Json.read(body, ExternalAssignments.class);
  }

  /** A conflict, which is normal, has no reason. */
  private void failed(WarnOnChange problem, String why) {
    if (!why.isEmpty()) {
      problem.warn(
          "cannot fetch external checks from the servers or report their results ("
              + why
              + "); the agent will retry");
    }
    readAgain();
  }

  private void readAgain() {
    last = null;
    query.restartAfter(clock.nanos(), RETRY);
  }

  /** Returns when the checks want their next step. */
  private long apply(Event event) {
    if (event instanceof Event.Finished run) {
      runs.remove(run.run());
    } else if (event instanceof Event.NotRun run) {
      runs.remove(run.run());
      unfitUntil = clock.nanos() + UNFIT.toNanos();
    } else if (event instanceof Event.Settled(CommandOutcome.Failed failure)) {
      failed(reportProblem, failure.why());
    } else if (event instanceof Event.Settled) {
      reportProblem.clear();
    }
    ExternalChecks.Effects effects = checks.step(clock.nanos(), event);
    effects.stop().stream().map(runs::remove).filter(Objects::nonNull).forEach(CheckRun::cancel);
    effects.start().forEach(this::start);
    effects
        .notices()
        .forEach(each ->
            LOG.log(
                each.warning() ? System.Logger.Level.WARNING : System.Logger.Level.INFO,
                each.text()));
    if (effects.report() != null) {
      var _ =
          agent
              .catalog()
              .submit(effects.report())
              .whenComplete(
                  (applied, failure) -> post(new Event.Settled(outcome(applied, failure))));
    }
    return effects.wakeAt();
  }

  private void start(Output.Run run) {
    long begun = clock.nanos();
    runs.put(
        run.number(),
        runners.run(
            run.check(),
            result ->
                post(
                    OwnFaults.explain(run.check().kind(), result.status(), begun)
                        ? new Event.NotRun(run.number())
                        : new Event.Finished(run.number(), result.status(), result.output()))));
  }

  private static CommandOutcome outcome(
      CatalogAccess.@Nullable Applied applied, @Nullable Throwable failure) {
    if (applied == null) {
      return new CommandOutcome.Failed(Failures.reason(Objects.requireNonNull(failure)));
    }
    return switch (applied.result()) {
      case Command.Result.Done _ -> new CommandOutcome.Done(applied.index());
      case Command.Result.Refused refused -> new CommandOutcome.Failed(refused.why());
      case Command.Result.Conflict _ -> new CommandOutcome.Failed("");
    };
  }

  void close() {
    loop.close();
  }
}
