package io.discovery.reservations;

import io.discovery.acl.Reservations;
import io.discovery.api.parts.AgentParts;
import io.discovery.backend.LeaderTask;
import io.discovery.backend.Leadership;
import io.discovery.backend.PublishedState;
import io.discovery.backend.TopicWakeup;
import io.discovery.catalog.Command;
import io.discovery.catalog.Topic;
import io.discovery.document.LogText;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import java.time.Duration;

/** Deregisters the refused instances on the leader. It sleeps while no policy reserves a name. */
final class RemovalTask implements LeaderTask.Work {
  private static final System.Logger LOG = System.getLogger("io.discovery.policies");

  private final Scheduler scheduler;
  private final AgentParts agent;
  private final LeaderTask task;
  private final TopicWakeup policies;
  private Removals removals = new Removals();

  RemovalTask(Scheduler scheduler, AgentParts agent, Leadership leadership) {
    this.scheduler = scheduler;
    this.agent = agent;
    task = new LeaderTask("reservations", agent.catalog(), leadership, scheduler, this);
    policies = new TopicWakeup(agent.catalog(), new Topic.Acls(), task);
  }

  Loop loop() {
    return task;
  }

  @Override
  public Duration lead(PublishedState published) {
    policies.renew();
    Reservations rules = Reservations.of(agent.state().acl());
    if (rules.policies().isEmpty()) {
      follow();
      return Loop.UNTIL_WOKEN;
    }
    Survey.Result found = new Survey(agent).everywhere(rules, "").join();
    if (found.problem().isEmpty()) {
      removals
          .due(found.instances(), agent.state().registry(), scheduler.nanos())
          .forEach(this::remove);
    }
    return Removals.DELAY;
  }

  @Override
  public void follow() {
    removals = new Removals();
  }

  /** The next step repeats a removal that has failed. */
  private void remove(Survey.Finding refused) {
    String line =
        "service deregistered id=%s node=%s why=%s"
            .formatted(
                LogText.value(refused.id()),
                LogText.value(refused.node()),
                LogText.value(refused.reason()));
    var _ =
        agent
            .catalog()
            .submit(new Command.DeregisterService(refused.node(), refused.id()))
            .thenRun(() -> LOG.log(System.Logger.Level.WARNING, line));
  }
}
