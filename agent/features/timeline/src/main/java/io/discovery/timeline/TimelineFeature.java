package io.discovery.timeline;

import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Fault;
import io.discovery.api.parts.Feature;
import io.discovery.backend.LeaderTask;
import io.discovery.config.schema.ConfigSection;
import io.discovery.config.schema.FollowedValues;
import io.discovery.runtime.Scheduler;
import io.discovery.timeline.query.EventSource;
import io.discovery.timeline.query.TimelineCommand;
import io.discovery.timeline.query.TimelineEndpoints;
import io.discovery.timeline.store.ExchangeEndpoint;
import io.discovery.timeline.store.ServerTimeline;
import io.discovery.timeline.store.TimelineKeys;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/** The timeline of events, which the servers keep on their disks. */
public final class TimelineFeature implements Feature {
  private final Predicate<FollowedValues> notifies;

  /**
   * @param notifies whether a server with these settings has a notifier, which opens incidents
   */
  public TimelineFeature(Predicate<FollowedValues> notifies) {
    this.notifies = notifies;
  }

  @Override
  public List<ConfigSection> sections() {
    return List.of(TimelineKeys.SECTION);
  }

  @Override
  public Map<String, Class<?>> verbs() {
    return Map.of("timeline", TimelineCommand.class);
  }

  @Override
  public Running open(Host host) {
    if (host.server() != null) {
      return new OnServer(host);
    }
    return routes -> {
      new ExchangeEndpoint(null).addTo(routes);
      new TimelineEndpoints(host.parts(), null, Scheduler.SYSTEM).addTo(routes);
    };
  }

  private final class OnServer implements Running {
    private final ServerTimeline stored;
    private final EventRecorder recorder;
    private final LeaderTask elections;
    private final TimelineEndpoints questions;

    OnServer(Host host) {
      Server server = Objects.requireNonNull(host.server());
      AgentParts agent = host.parts();
      Scheduler scheduler = Scheduler.SYSTEM;
      stored = new ServerTimeline(host, scheduler);
      recorder =
          new EventRecorder(
              scheduler, server.applied(), agent.settings().page().onlyPassing(), stored::append);
      ElectionNote note =
          new ElectionNote(scheduler, agent.catalog(), server.leadership(), agent.node());
      elections = new LeaderTask("timeline-leader", agent.catalog(), server.leadership(), note);
      questions =
          new TimelineEndpoints(
              agent, new EventSource(stored::scan, stored::recordedIndex), scheduler);
    }

    @Override
    public void addTo(Routes routes) {
      stored.addTo(routes);
      questions.addTo(routes);
    }

    @Override
    public void use(FollowedValues values) {
      recorder.deriveIncidents(!notifies.test(values));
    }

    @Override
    public void start(Serving serving) {
      stored.start(serving);
      recorder.start();
      elections.wake();
    }

    @Override
    public List<Fault> faults() {
      return stored.faults();
    }

    @Override
    public void close() {
      elections.close();
      recorder.close();
      stored.close();
    }
  }
}
