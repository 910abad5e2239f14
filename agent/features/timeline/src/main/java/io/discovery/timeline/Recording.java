package io.discovery.timeline;

import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Feature;
import io.discovery.backend.LeaderTask;
import io.discovery.runtime.Scheduler;
import java.util.Objects;

/** The tasks of a server that produce events. */
final class Recording implements AutoCloseable {
  private final EventRecorder recorder;
  private final LeaderTask elections;

  Recording(Scheduler scheduler, Feature.Host host, EventRecorder.Sink sink) {
    Feature.Server server = Objects.requireNonNull(host.server());
    AgentParts agent = host.parts();
    recorder =
        new EventRecorder(scheduler, server.applied(), agent.settings().page().onlyPassing(), sink);
    ElectionNote note =
        new ElectionNote(scheduler, agent.catalog(), server.leadership(), agent.node());
    elections =
        new LeaderTask("timeline-leader", agent.catalog(), server.leadership(), scheduler, note);
  }

  void deriveIncidents(boolean wanted) {
    recorder.deriveIncidents(wanted);
  }

  void start() {
    recorder.start();
    elections.wake();
  }

  @Override
  public void close() {
    elections.close();
    recorder.close();
  }
}
