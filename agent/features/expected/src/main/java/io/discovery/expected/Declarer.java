package io.discovery.expected;

import io.discovery.api.parts.AgentParts;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.catalog.Command;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.Topic;
import io.discovery.catalog.change.expected.ExpectedChange;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.document.shell.ShellWords;
import io.discovery.localstate.LocalView;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.retry.Backoff;
import io.vertx.core.Context;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Tells the servers which instances the files of this agent declare. Any thread may call it; its
 * state belongs to one event loop.
 */
@SuppressWarnings(
    "ReferenceEquality") // persistent collections are the same objects until they change
final class Declarer {
  private static final System.Logger LOG = System.getLogger("io.discovery.local");

  private static final Duration FIRST_PAUSE = Duration.ofMillis(250);

  /** Longest pause after a failure. */
  private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

  /** How long a command with an unknown result may still be applied, and replace a later one. */
  private static final Duration INDETERMINATE = Duration.ofMinutes(5);

  /**
   * All that the effect of a declaration depends on. A client agent cannot read the record, so it
   * declares again when any of this changes.
   *
   * @param nodeCreated changes when the node is removed or restored
   */
  private record Basis(
      Set<String> declared, List<String> registered, long nodeCreated, boolean incomplete) {}

  private final AgentParts agent;
  private final boolean autoscaled;
  private final Context loop;
  private final Scheduler scheduler;
  private final Runnable wake = this::wake;
  private volatile boolean running;

  private CatalogAccess.@Nullable Watch watch;
  private @Nullable NodeEntry compared;
  private @Nullable Basis basis;
  private @Nullable Basis accepted;
  private CompletableFuture<?> inFlight = CompletableFuture.completedFuture(null);
  private final Backoff pauses = new Backoff(FIRST_PAUSE, MAX_PAUSE);
  private boolean paused;

  /** The last ids that the servers have from this process. A refusal leaves them in effect. */
  private Set<String> recorded = Set.of();

  Declarer(AgentParts agent, boolean autoscaled, Context loop, Scheduler scheduler) {
    this.agent = agent;
    this.autoscaled = autoscaled;
    this.loop = loop;
    this.scheduler = scheduler;
  }

  void start() {
    running = true;
    var _ = agent.backend().ready().thenRun(wake);
  }

  private void wake() {
    onLoop(this::step);
  }

  private void onLoop(Runnable task) {
    if (running) {
      loop.runOnContext(_ -> task.run());
    }
  }

  private void step() {
    if (watch != null) {
      watch.cancel();
    }
    Topic topic = new Topic.OfNode(agent.node());
    watch = agent.catalog().watch(topic, agent.state().indexOf(topic), wake);
    agent.local().views().await(wake);
    if (!paused) {
      var _ = send();
    }
  }

  /** Null until the files are read, and while the node is missing or that of another machine. */
  private @Nullable Basis basis() {
    LocalView view = agent.local().view();
    Set<String> declared = view.fromFiles();
    NodeEntry node = agent.state().registry().findNode(agent.node());
    if (declared == null
        || node == null
        || !node.node().value().id().equals(agent.info().identity().nodeId())) {
      return null;
    }
    // Most changes of a node are results of checks.
    if (basis == null
        || compared == null
        || basis.declared() != declared
        || basis.incomplete() != view.filesIncomplete()
        || compared.node() != node.node()
        || compared.services() != node.services()) {
      basis =
          new Basis(
              declared,
              declared.stream().filter(node.services()::containsKey).toList(),
              node.node().createIndex(),
              view.filesIncomplete());
      compared = node;
    }
    return basis;
  }

  /** Sends a declaration that is due, unless one is in flight. Completes on the loop, normally. */
  private CompletableFuture<?> send() {
    Basis due = inFlight.isDone() ? basis() : null;
    if (due == null || due.equals(accepted)) {
      return inFlight;
    }
    List<String> withdrawn =
        recorded.stream().filter(id -> due.incomplete() && !due.declared().contains(id)).toList();
    ExpectedCommands.Declare command =
        new ExpectedCommands.Declare(
            agent.node(), List.copyOf(due.declared()), autoscaled, due.incomplete(), withdrawn);
    accepted = due;
    if (isKnownToHaveNoEffect(command)) {
      recorded = due.declared();
    } else {
      inFlight =
          agent
              .catalog()
              .submit(command)
              .toCompletableFuture()
              .handleAsync((applied, failure) -> settled(due, applied, failure), this::onLoop);
    }
    return inFlight;
  }

  private boolean isKnownToHaveNoEffect(ExpectedCommands.Declare command) {
    return agent.info().identity().server() && ExpectedChange.isRecorded(agent.state(), command);
  }

  private boolean settled(
      Basis sent, CatalogAccess.@Nullable Applied applied, @Nullable Throwable failure) {
    if (applied != null && applied.result() instanceof Command.Result.Done) {
      recorded = sent.declared();
      pauses.reset();
      wake();
      return true;
    }
    // The registration of the node fails for the same reasons, and logs them.
    accepted = null;
    paused = true;
    repeatAfter(pauses.next());
    if (CommandFailure.is(failure, CommandFailure.Kind.INDETERMINATE)) {
      repeatAfter(INDETERMINATE);
    }
    return false;
  }

  private void repeatAfter(Duration delay) {
    scheduler.after(delay, () -> onLoop(this::repeat));
  }

  private void repeat() {
    accepted = null;
    paused = false;
    step();
  }

  /** Completes when a declaration that is due has been tried, also during a pause. */
  CompletionStage<?> flush() {
    CompletableFuture<?> now = CompletableFuture.completedFuture(null);
    return running
        ? now.thenComposeAsync(_ -> send(), this::onLoop)
            .thenComposeAsync(_ -> send(), this::onLoop)
        : now;
  }

  /** Tells the servers that the machine does not return. The agent leaves even if this fails. */
  CompletionStage<?> leave() {
    return agent
        .catalog()
        .submit(new ExpectedCommands.Leave(agent.node()))
        .whenComplete((_, failure) -> {
          if (failure != null) {
            LOG.log(
                System.Logger.Level.WARNING,
                "the servers may still expect this machine; after it has left, run on another"
                    + " one: "
                    + ShellWords.of("discovery", "retire", agent.node()));
          }
        });
  }

  void close() {
    running = false;
    agent.local().views().forget(wake);
  }
}
