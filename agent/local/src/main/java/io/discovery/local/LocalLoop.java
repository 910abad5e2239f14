package io.discovery.local;

import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.checks.CheckResult;
import io.discovery.checks.CheckRun;
import io.discovery.checks.CheckRunners;
import io.discovery.checks.OwnFaults;
import io.discovery.local.puppet.PuppetRuns;
import io.discovery.localstate.Input;
import io.discovery.localstate.LocalState;
import io.discovery.localstate.Output;
import io.discovery.localstate.ServiceReport;
import io.discovery.localstate.Settings;
import io.discovery.localstate.checkpoint.Checkpoint;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.ServiceDefinition;
import io.discovery.localstate.intervention.Intervention;
import io.discovery.os.Descriptors;
import io.discovery.runtime.Scheduler;
import io.discovery.telemetry.metrics.MetricValues;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Owns the local state. All inputs are processed on one event-loop context, in the order of
 * arrival. Public methods may be called from any thread and return at once.
 *
 * <p>Lifecycle: construct, {@link #start}, then in any order {@link #definitionsInEffect} after
 * every change of the set (once even if it is empty) and {@link #catalogReady} after the log has
 * been replayed. Before {@code catalogReady} nothing is submitted to the catalog; before both calls
 * nothing is deregistered. At the end {@link #stop}.
 */
public final class LocalLoop implements LocalAgent, MetricValues.Source {
  private static final Logger LOG = System.getLogger("io.discovery.local");
  private static final long NANOS_PER_MILLI = 1_000_000;

  /** How long to wait for an event loop or a disk that may hang, ms. */
  private static final long MAX_WAIT_MILLIS = 500;

  private final Vertx vertx;
  private final Context context;
  private final CatalogAccess catalog;
  private final CheckRunners runners;
  private final PuppetRuns puppetRuns;
  private final StoreWriter store;
  private final LocalState state;
  private final Topic topic;
  private final AliasedNodes aliasedNodes;
  private final String node;
  private final History history = new History();
  private final LocalStateCounters counters = new LocalStateCounters();

  /** Time 0 of the state is the epoch, so that checks keep their schedule after a restart. */
  private final long origin = System.nanoTime() - System.currentTimeMillis() * NANOS_PER_MILLI;

  private final LocalViews views = new LocalViews();
  private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();

  private final CompletableFuture<@Nullable Void> written = new CompletableFuture<>();
  private volatile Function<Command, CompletionStage<CatalogAccess.Applied>> writer;

  /** The last number of members; written by one thread. */
  private volatile int members;

  // The fields below are used on the context only.
  private final Map<Long, CheckRun> runs = new HashMap<>();
  private final Map<Long, CompletableFuture<@Nullable Void>> callers = new HashMap<>();
  private CatalogAccess.@Nullable Watch watch;
  private boolean stopped;
  private long tickets;
  private long timer = -1;
  private long timerAt = Long.MAX_VALUE;

  /** Starts nothing and reads no file. */
  public LocalLoop(
      Vertx vertx,
      CatalogAccess catalog,
      CheckRunners runners,
      PuppetRuns puppetRuns,
      RegistrationStore store,
      Settings settings) {
    this.vertx = vertx;
    this.context = vertx.getOrCreateContext();
    this.catalog = catalog;
    this.writer = catalog::submit;
    this.runners = runners;
    this.puppetRuns = puppetRuns;
    this.store = new StoreWriter(store, history);
    this.state = new LocalState(settings, () -> !Descriptors.areExhausted());
    this.node = settings.node().name();
    this.topic = new Topic.OfNode(node);
    this.aliasedNodes =
        new AliasedNodes(
            catalog, this::onLoop, (name, held) -> step(new Input.AliasedNodeEntry(name, held)));
  }

  /** Sets how commands reach the catalog, if not by {@link CatalogAccess#submit}. */
  public void submitBy(Function<Command, CompletionStage<CatalogAccess.Applied>> other) {
    writer = other;
  }

  /** Reads the stored registrations; completes when they are in effect. */
  public CompletionStage<@Nullable Void> start() {
    return store.read().thenCompose(this::processed);
  }

  /** Completes when the catalog has no status from before a crash or a reboot. */
  public CompletionStage<@Nullable Void> statusesWritten() {
    return written;
  }

  /** Completes when the local state has processed the input. */
  private CompletionStage<@Nullable Void> processed(Input input) {
    CompletableFuture<@Nullable Void> done = new CompletableFuture<>();
    submitInput(input);
    onLoop(() -> done.complete(null));
    return done;
  }

  /**
   * Sets the definition files in effect, by path; always the complete set. Completes when the local
   * state has them.
   *
   * @param incomplete whether a refused file may declare more
   */
  public CompletionStage<@Nullable Void> definitionsInEffect(
      SortedMap<String, Declaration> byPath, boolean incomplete) {
    return processed(new Input.FilesInEffect(byPath, incomplete));
  }

  /** Sets the number of agents and servers; in a larger cluster anti-entropy runs less often. */
  public void members(int count) {
    if (count != members) {
      members = count;
      submitInput(new Input.Members(count));
    }
  }

  /** Called when the log has been replayed, so that the published catalog is current. */
  public void catalogReady() {
    onLoop(this::watch);
  }

  /** Kills running checks and ends. Completes when all have ended, or soon in any case. */
  public CompletionStage<@Nullable Void> stop() {
    onLoop(this::end);
    CompletionStage<?> closed =
        ended
            .completeOnTimeout(null, MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS)
            .thenCompose(_ -> store.close());
    return runners.stop().thenCombine(closed, (_, _) -> null);
  }

  private CompletionStage<@Nullable Void> checkpoint(boolean last) {
    Checkpoint taken = state.checkpoint(now(), last).orElse(null);
    return taken == null ? CompletableFuture.completedFuture(null) : store.keep(taken, last);
  }

  private void end() {
    stopped = true;
    var _ = checkpoint(/* last= */ true);
    ended.complete(null);
    callers.values().forEach(shown -> shown.complete(null));
    vertx.cancelTimer(timer);
    puppetRuns.pause();
    aliasedNodes.follow(Set.of());
    if (watch != null) {
      watch.cancel();
    }
  }

  @Override
  public LocalViews views() {
    return views;
  }

  @Override
  public CompletionStage<ServiceReport> serviceReport(String serviceName) {
    CompletableFuture<ServiceReport> report = new CompletableFuture<>();
    onLoop(() -> report.complete(state.serviceReport(now(), serviceName)));
    return report;
  }

  @Override
  public List<Finding> history(String checkId) {
    return history.of(checkId);
  }

  @Override
  public List<Finding> historyWithChanges(String checkId) {
    return history.withChanges(checkId);
  }

  @Override
  public void collect(MetricValues metrics) {
    counters.collectMetrics(view(), metrics);
  }

  @Override
  public CompletionStage<Void> register(ServiceDefinition service, boolean replaceChecks) {
    return call(ticket -> new Input.Register(ticket, service, replaceChecks));
  }

  @Override
  public CompletionStage<Void> register(CheckDefinition check) {
    return call(ticket -> new Input.RegisterCheck(ticket, check));
  }

  @Override
  public CompletionStage<Void> deregisterService(String id) {
    return call(ticket -> new Input.DeregisterService(ticket, id));
  }

  @Override
  public CompletionStage<Void> deregisterCheck(String id) {
    return call(ticket -> new Input.DeregisterCheck(ticket, id));
  }

  /** A new status is acknowledged only when a crash can no longer undo it. */
  @Override
  public CompletionStage<Void> report(String checkId, CheckStatus status, String output) {
    Check old = view().checks().get(checkId);
    CompletionStage<Void> shown = call(ticket -> new Input.Report(ticket, checkId, status, output));
    return old != null && old.status() == status ? shown : shown.thenCompose(_ -> checkpointed());
  }

  /** Completes when a checkpoint of the present state is stored, or soon if the disk hangs. */
  private CompletionStage<@Nullable Void> checkpointed() {
    CompletableFuture<@Nullable Void> done = new CompletableFuture<>();
    onLoop(() -> checkpoint(/* last= */ false).thenRun(() -> done.complete(null)));
    return done.completeOnTimeout(null, MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS);
  }

  @Override
  public CompletionStage<Void> intervene(Intervention intervention) {
    return call(ticket -> new Input.Intervene(ticket, intervention));
  }

  @Override
  public CompletionStage<Void> endIntervention(Intervention.Key key) {
    return call(ticket -> new Input.EndIntervention(ticket, key));
  }

  @Override
  public CompletionStage<Void> runChecks(String serviceId, boolean discard) {
    return processed(new Input.RunChecks(serviceId, discard));
  }

  /** Called at a reload: removed services and checks that files declare are in effect again. */
  public CompletionStage<@Nullable Void> reloaded() {
    return processed(new Input.Reloaded());
  }

  /**
   * Processes the request of a caller. Completes when it is stored, and when the catalog contains
   * it, as far as that can be awaited.
   */
  private CompletionStage<@Nullable Void> call(LongFunction<Input> input) {
    CompletableFuture<@Nullable Void> result = new CompletableFuture<>();
    onLoop(() -> {
      try {
        process(input, result);
      } catch (RuntimeException e) {
        result.completeExceptionally(e);
        throw e;
      }
    });
    return result;
  }

  private void process(LongFunction<Input> input, CompletableFuture<@Nullable Void> result) {
    long ticket = ++tickets;
    CompletableFuture<@Nullable Void> shown = new CompletableFuture<>();
    callers.put(ticket, shown);
    Output output = state.step(now(), input.apply(ticket));
    CompletionStage<@Nullable Void> stored = store(output);
    execute(output);
    if (output.refusal().isPresent()) {
      callers.remove(ticket);
      Output.Refusal refusal = output.refusal().get();
      result.completeExceptionally(new Refusal(refusal.unknown(), refusal.message()));
      return;
    }
    var _ =
        stored.whenComplete((_, failure) -> {
          if (failure == null) {
            var _ = shown.thenAccept(_ -> result.complete(null));
          } else {
            result.completeExceptionally(failure);
          }
        });
  }

  private void submitInput(Input input) {
    onLoop(() -> step(input));
  }

  private void onLoop(Runnable task) {
    context.runOnContext(_ -> {
      if (!stopped) {
        task.run();
      }
    });
  }

  private void step(Input input) {
    Output output = state.step(now(), input);
    var _ = store(output);
    execute(output);
  }

  private CompletionStage<@Nullable Void> store(Output output) {
    var _ = output.checkpoint().map(next -> store.keep(next, /* last= */ false));
    return store
        .apply(output.store())
        .whenComplete((_, failure) -> {
          if (failure != null) {
            LOG.log(Level.WARNING, failure.getMessage());
          }
        });
  }

  private void execute(Output output) {
    views.publish(output.view());
    if (!state.isCatalogOutdated()) {
      written.complete(null);
    }
    history.add(output.findings(), output.view().checks().keySet(), System.currentTimeMillis());
    for (long run : output.stop()) {
      CheckRun handle = runs.remove(run);
      if (handle != null) {
        handle.cancel();
      }
    }
    output.start().forEach(this::start);
    output.submit().forEach(this::submit);
    for (Output.Notice notice : output.notices()) {
      LOG.log(notice.warning() ? Level.WARNING : Level.INFO, notice.text());
    }
    for (long ticket : output.finished()) {
      CompletableFuture<@Nullable Void> shown = callers.remove(ticket);
      if (shown != null) {
        shown.complete(null);
      }
    }
    if (output.watchRun()) {
      puppetRuns.watch(live -> submitInput(new Input.PuppetRun(live)));
    } else {
      puppetRuns.pause();
    }
    aliasedNodes.follow(output.aliasedNodes());
    wakeAt(output.wakeAt());
  }

  private void start(Output.Run run) {
    long begun = Scheduler.SYSTEM.nanos();
    Consumer<CheckResult> done = result -> onLoop(() -> finished(run, begun, result));
    runs.put(run.number(), runners.run(run.check(), counters.timed(run.check(), done)));
  }

  private void finished(Output.Run run, long begun, CheckResult result) {
    if (runs.remove(run.number()) != null) {
      boolean ownFault = OwnFaults.explain(run.check().kind(), result.status(), begun);
      step(
          ownFault
              ? new Input.NotRun(run.number())
              : new Input.Finished(run.number(), result.status(), result.output()));
    }
  }

  private void submit(Output.Submission submission) {
    counters.submitted();
    writer
        .apply(submission.command())
        .whenComplete((applied, e) ->
            onLoop(() -> {
              Snapshot _ = readEntry();
              step(new Input.Settled(submission.number(), counters.settled(applied, e)));
            }));
  }

  private Snapshot readEntry() {
    Snapshot snapshot = catalog.published().snapshot();
    step(new Input.CatalogEntry(snapshot.index(), snapshot.registry().node(node)));
    return snapshot;
  }

  /** Level-triggered: a change between reading the entry and the watch wakes the watch at once. */
  private void watch() {
    long seen = readEntry().indexOf(topic);
    watch = catalog.watch(topic, seen, () -> onLoop(this::watch));
  }

  private long now() {
    return System.nanoTime() - origin;
  }

  private void wakeAt(long at) {
    if (at == Long.MAX_VALUE || timerAt <= at) {
      return; // a timer that fires early has no effect
    }
    vertx.cancelTimer(timer);
    timerAt = at;
    long millis = Math.max(1, (at - now() + NANOS_PER_MILLI - 1) / NANOS_PER_MILLI);
    timer =
        vertx.setTimer(
            millis,
            _ ->
                onLoop(() -> {
                  timerAt = Long.MAX_VALUE;
                  step(new Input.TimePassed());
                }));
  }
}
