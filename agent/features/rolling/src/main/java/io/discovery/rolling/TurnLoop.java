package io.discovery.rolling;

import io.discovery.api.http.HttpProblem;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.OwnApi;
import io.discovery.catalog.Command;
import io.discovery.command.RestartLock;
import io.discovery.os.Boot;
import io.discovery.raft.ReadConsistency;
import io.discovery.rolling.RollingJson.NodeJson;
import io.discovery.rolling.core.LocalTurn;
import io.discovery.rolling.core.Order;
import io.discovery.rolling.core.RunResult;
import io.discovery.rolling.core.Turns;
import io.discovery.rolling.part.RollingCommands;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@link Turns} on a loop. A step is stored before anything acts on it. An agent without turns
 * never starts the loop. Any thread; no method blocks.
 */
final class TurnLoop {
  private static final System.Logger LOG = System.getLogger("io.discovery.rolling");

  /** How often the checks of a restarted instance run, whatever their interval. */
  private static final Duration RECHECK = Duration.ofSeconds(1);

  /** Longer than a stopping agent waits. */
  private static final Duration STOP_TIMEOUT = Duration.ofMinutes(1);

  private final AgentParts agent;
  private final TurnFile file;
  private final Scheduler scheduler;
  private final LocalHealth health;
  private final Loop loop;
  private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
  private final Set<Waiter> waiters = ConcurrentHashMap.newKeySet();
  private volatile List<LocalTurn> current = List.of();
  private volatile @Nullable OwnApi api;
  private volatile @Nullable Runnable listener;

  private @Nullable Parts parts;
  private TurnFile.@Nullable Content stored;
  private final Map<String, Long> createdAt = new HashMap<>();
  private final Map<String, Long> checkingSince = new HashMap<>();
  private long recheckAt;

  private record Parts(
      Turns turns, Drains drains, CatalogSync sync, MachineObserver machine, String boot) {}

  private record Call(ObjLongConsumer<Turns> input, CompletableFuture<Boolean> stored) {}

  private record Waiter(String id, String phase, CompletableFuture<LocalTurn> result) {}

  TurnLoop(AgentParts agent, TurnFile file, Scheduler scheduler) {
    this.agent = agent;
    this.file = file;
    this.scheduler = scheduler;
    health = new LocalHealth(agent, scheduler);
    loop = scheduler.loop("rolling", this::step);
    // A signal or a command may come before the first step.
    if (file.exists()) {
      current = file.read().turns();
    }
  }

  /** Continues the stored turns, once the agent answers requests. */
  void start(OwnApi own) {
    api = own;
    if (file.exists() || !calls.isEmpty()) {
      loop.wake();
    }
  }

  /** Sets what runs after each step. It must not block. */
  void afterStep(Runnable next) {
    listener = next;
  }

  /** The agent's own API; null until the agent answers requests. */
  @Nullable OwnApi api() {
    return api;
  }

  /**
   * Tells the servers that a signal stops this agent, so that budgets go on counting its instances,
   * and its absence is no failure.
   */
  CompletionStage<?> stopping() {
    OwnApi own = api;
    if (own == null || (agent.local().view().services().isEmpty() && !isServer())) {
      return CompletableFuture.completedFuture(null);
    }
    return own.find(CatalogSync.path(agent.node()) + "?stale", NodeJson.class, STOP_TIMEOUT)
        .thenCompose(found ->
            found.filter(it -> it.catalog().supported()).isPresent()
                ? agent.catalog().submit(new RollingCommands.Stop(agent.node()))
                : CompletableFuture.completedFuture(null));
  }

  /** The health of the instances, for an input that runs on the loop. */
  LocalHealth health() {
    return health;
  }

  /** The turns after the last step. */
  List<LocalTurn> current() {
    return current;
  }

  /** The turn with that id; refuses the request if there is none. */
  LocalTurn find(String id) {
    return current.stream()
        .filter(turn -> turn.order().id().equals(id))
        .findFirst()
        .orElseThrow(() -> HttpProblem.notFound("this agent has no such turn; request a new turn"));
  }

  /** Passes an input to the core; completes with the turn once the step is stored. */
  CompletableFuture<LocalTurn> call(String id, ObjLongConsumer<Turns> input) {
    return run(input).thenApply(_ -> find(id));
  }

  /** Passes an input to the core; completes once the step is stored. */
  CompletableFuture<Boolean> run(ObjLongConsumer<Turns> input) {
    Call call = new Call(input, new CompletableFuture<>());
    calls.add(call);
    loop.wake();
    return call.stored();
  }

  /** Renews the turn; completes when it is in another phase than that, or after the time. */
  CompletionStage<LocalTurn> await(String id, String phase, Duration longest) {
    Waiter waiter = new Waiter(id, phase, new CompletableFuture<>());
    waiters.add(waiter);
    return call(id, (turns, now) -> turns.renew(id, now))
        .thenCompose(renewed -> {
          Scheduler.Timer timer = scheduler.after(longest, () -> waiter.result().complete(renewed));
          return waiter.result().whenComplete((_, _) -> timer.cancel());
        })
        .whenComplete((_, _) -> waiters.remove(waiter));
  }

  /** Reports the end of the restart, after the checks that began during it were cancelled. */
  CompletionStage<LocalTurn> end(Order order, boolean succeeded) {
    return call(
        order.id(),
        (turns, _) -> {
          restartChecks(order.awaited());
          turns.end(order.id(), succeeded, scheduler.nanos());
        });
  }

  /** Reports the end of a Puppet run, once its definitions and their checks are in effect. */
  CompletionStage<LocalTurn> report(Order order, LocalTurn.Outcome outcome, RunResult result) {
    return call(
        order.id(),
        (turns, _) -> {
          if (outcome != LocalTurn.Outcome.UNKNOWN) {
            agent.lifecycle().catalogApplied().toCompletableFuture().join();
          }
          restartChecks(order.serviceIds());
          turns.report(order.id(), outcome, result, scheduler.nanos());
        });
  }

  private void restartChecks(List<String> ids) {
    ids.forEach(id -> agent.local().runChecks(id, true).toCompletableFuture().join());
  }

  private Duration step() {
    OwnApi own = api;
    if (own == null) {
      return Loop.UNTIL_WOKEN;
    }
    Parts of = parts == null ? open(own) : parts;
    parts = of;
    List<Call> taken = take(of.turns());
    of.sync().receive(of.turns());
    // Until the files are read, the instances would count as removed, or as without checks.
    if (agent.info().definitionsLoaded()) {
      of.turns().advance(scheduler.nanos(), of.machine());
    }
    RuntimeException failure = store(of);
    CompletableFuture<?> drained = of.drains().set(of.turns().drains(), scheduler.millis());
    // The servers would grant the turn of an instance that they do not know without a slot.
    if (of.turns().waiting().noneMatch(health::isBeingRegistered)) {
      of.sync().send(of.turns());
    }
    recheck(of.turns());
    if (of.turns().all().isEmpty()) {
      of.machine().clear();
    }
    // A failure is repeated in the next step, and the servers never see a drain that has failed.
    drained.exceptionally(_ -> null).join();
    publish(of.turns().all(), taken, failure);
    return scheduler.until(of.turns().nextStep(scheduler.nanos()));
  }

  private Parts open(OwnApi own) {
    TurnFile.Content content = file.read();
    String boot = Boot.id();
    boolean rebooted = !boot.equals(content.boot());
    Turns turns = new Turns(agent.node(), content.turns(), rebooted, scheduler.nanos());
    createdAt.putAll(content.createdAt());
    // After a boot the programs start anew, and get their whole time.
    checkingSince.putAll(rebooted ? Map.of() : content.checkingSince());
    for (LocalTurn turn : content.turns()) {
      String id = turn.order().id();
      turns.resume(id, nanosSince(createdAt.get(id)), nanosSince(checkingSince.get(id)));
    }
    return new Parts(
        turns,
        new Drains(agent.local(), content.replaced()),
        new CatalogSync(agent, own, scheduler, loop),
        new MachineObserver(agent, own, health, scheduler, loop::wake),
        boot);
  }

  private long nanosSince(@Nullable Long millis) {
    return millis == null ? 0 : TimeUnit.MILLISECONDS.toNanos(scheduler.millis() - millis);
  }

  private List<Call> take(Turns turns) {
    List<Call> taken = new ArrayList<>();
    for (Call call = calls.poll(); call != null; call = calls.poll()) {
      try {
        call.input().accept(turns, scheduler.nanos());
        taken.add(call);
      } catch (RuntimeException refused) {
        call.stored().completeExceptionally(refused);
      }
    }
    return taken;
  }

  /** Returns the failure, if any. Its command then restarts nothing, and the turn is postponed. */
  private @Nullable RuntimeException store(Parts of) {
    List<LocalTurn> all = of.turns().all();
    noteTimes(createdAt, all.stream());
    noteTimes(checkingSince, all.stream().filter(it -> it.phase() == LocalTurn.Phase.CHECKING));
    TurnFile.Content content =
        new TurnFile.Content(
            of.boot(), all, of.drains().replacedBy(of.turns().drains()), createdAt, checkingSince);
    try {
      if (!content.equals(stored)) {
        file.write(content);
        stored = content;
      }
      return null;
    } catch (IOException e) {
      return file.failure(e);
    }
  }

  /** Keeps the time at which each of these turns was first among them. */
  private void noteTimes(Map<String, Long> times, Stream<LocalTurn> turns) {
    List<String> ids = turns.map(turn -> turn.order().id()).toList();
    times.keySet().retainAll(ids);
    ids.forEach(id -> times.putIfAbsent(id, scheduler.millis()));
  }

  private void recheck(Turns turns) {
    if (scheduler.nanos() < recheckAt) {
      return;
    }
    recheckAt = scheduler.nanos() + RECHECK.toNanos();
    turns.watched().forEach(id -> agent.local().runChecks(id, false));
  }

  private void publish(List<LocalTurn> next, List<Call> taken, @Nullable RuntimeException failure) {
    for (LocalTurn turn : next.stream().filter(this::isInNewPhase).toList()) {
      log(turn);
      if (turn.order().reboot() && turn.phase() == LocalTurn.Phase.DONE && isServer()) {
        var _ = agent.catalog().current(ReadConsistency.LEASE).thenRun(this::releaseRestartLock);
      }
    }
    current = next;
    Runnable after = listener;
    if (after != null) {
      after.run();
    }
    for (LocalTurn turn : next) {
      waiters.stream()
          .filter(it -> it.id().equals(turn.order().id()))
          .filter(it -> !it.phase().equalsIgnoreCase(turn.phase().name()))
          .forEach(it -> it.result().complete(turn));
    }
    for (Call call : taken) {
      if (failure == null) {
        call.stored().complete(true);
      } else {
        call.stored().completeExceptionally(failure);
      }
    }
  }

  /** The command that took it has ended with the reboot. After a failure, its session expires. */
  private void releaseRestartLock() {
    var lock = agent.catalog().published().snapshot().kv().find(RestartLock.KEY);
    if (lock != null
        && agent.node().equals(new String(lock.value().value(), StandardCharsets.UTF_8))) {
      var _ = agent.catalog().submit(new Command.SessionDestroy(lock.value().session()));
    }
  }

  private boolean isServer() {
    return agent.backend().serverForwarder() == null;
  }

  private boolean isInNewPhase(LocalTurn turn) {
    return current.stream()
        .noneMatch(it -> it.order().id().equals(turn.order().id()) && it.phase() == turn.phase());
  }

  private static void log(LocalTurn turn) {
    LOG.log(
        turn.problem().isEmpty() ? System.Logger.Level.INFO : System.Logger.Level.WARNING,
        "turn %s for=%s%s"
            .formatted(
                turn.phase().name().toLowerCase(Locale.ROOT),
                turn.order().reboot() ? "reboot" : String.join(",", turn.order().serviceIds()),
                turn.problem().isEmpty() ? "" : " why=" + turn.problem()));
  }

  /** Waits for a step that is writing the file of turns. */
  void close() {
    loop.close();
    boolean _ = loop.awaitEnd(Duration.ofSeconds(2));
  }
}
