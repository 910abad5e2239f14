package io.discovery.external;

import io.discovery.api.json.Json;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.ServerView;
import io.discovery.backend.LeaderTask;
import io.discovery.backend.Leadership;
import io.discovery.backend.PublishedState;
import io.discovery.backend.TopicWakeup;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.external.ExternalJson.RunnerJson;
import io.discovery.external.core.ExternalScheduler;
import io.discovery.external.part.ExternalState;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.Stages;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

/** Runs the {@link ExternalScheduler} while this server leads and external services exist. */
final class SchedulerTask implements LeaderTask.Work {
  private final AgentParts agent;
  private final Scheduler clock;
  private final Supplier<RunnerJson> self;
  private final LeaderTask task;
  private final TopicWakeup changes;
  private final Queue<Answer> answers = new ConcurrentLinkedQueue<>();
  private ExternalScheduler scheduler = new ExternalScheduler();
  private CompletableFuture<?> writing = CompletableFuture.completedFuture(null);
  private long term;
  private long stepAt;

  private record Answer(long at, String node, RunnerJson runner) {}

  /**
   * @param self probes this server
   */
  SchedulerTask(
      AgentParts agent, Leadership leadership, Scheduler clock, Supplier<RunnerJson> self) {
    this.agent = agent;
    this.clock = clock;
    this.self = self;
    task = new LeaderTask("external-leader", agent.catalog(), leadership, clock, this);
    changes = new TopicWakeup(agent.catalog(), new ExternalState.Externals(), task);
  }

  /** The thread begins with the first external service. */
  void start() {
    changes.renew();
    if (ExternalState.in(agent.state()).index() > 0) {
      task.wake();
    }
  }

  @Override
  public Duration lead(PublishedState published) {
    changes.renew();
    Snapshot state = agent.state();
    long now = clock.nanos();
    // After a pause of this process, the silence of the others says nothing.
    if (published.term() != term || now - stepAt > ExternalScheduler.SILENCE.toNanos() / 2) {
      term = published.term();
      scheduler = new ExternalScheduler();
    } else if (now < stepAt) {
      return clock.until(stepAt);
    }
    stepAt = now + ExternalScheduler.INTERVAL.toNanos();
    for (Answer each = answers.poll(); each != null; each = answers.poll()) {
      scheduler.answered(each.at(), each.node(), Set.copyOf(each.runner().digests()));
    }
    if (writing.isDone()) {
      List<String> servers =
          agent.servers().servers().stream().map(ServerView.Server::node).toList();
      List<Command> commands = scheduler.step(now, clock.millis(), state, servers);
      // What fails is found again by the next step.
      writing = Stages.all(commands.stream().map(agent.catalog()::submit));
    }
    scheduler.candidates().forEach(this::probe);
    return ExternalState.in(state).entries().isEmpty()
        ? Loop.UNTIL_WOKEN
        : ExternalScheduler.INTERVAL;
  }

  private void probe(String node) {
    if (node.equalsIgnoreCase(agent.node())) {
      answered(node, self.get());
    } else {
      var _ =
          agent
              .remoteAgents()
              .ask(node, ExternalEndpoints.PROBE)
              .thenAccept(body -> answered(node, Json.read(body, RunnerJson.class)));
    }
  }

  private void answered(String node, RunnerJson runner) {
    if (runner.ready()) {
      answers.add(new Answer(clock.nanos(), node, runner));
    }
  }

  void close() {
    task.close();
  }
}
