package io.discovery.timeline;

import io.discovery.api.http.Routes;
import io.discovery.api.parts.Fault;
import io.discovery.api.parts.Feature;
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
import java.util.function.Predicate;

/** The timeline of events, which the servers keep on their disks. */
public final class TimelineFeature implements Feature {
  private final Predicate<FollowedValues> notifies;

  /** For an agent without notifications. */
  public TimelineFeature() {
    this(_ -> false);
  }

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
    private final Recording recording;
    private final TimelineEndpoints questions;

    OnServer(Host host) {
      stored = new ServerTimeline(host, Scheduler.SYSTEM);
      recording = new Recording(Scheduler.SYSTEM, host, stored::append);
      questions =
          new TimelineEndpoints(
              host.parts(), new EventSource(stored::scan, stored::recordedIndex), Scheduler.SYSTEM);
    }

    @Override
    public void addTo(Routes routes) {
      stored.addTo(routes);
      questions.addTo(routes);
    }

    @Override
    public void use(FollowedValues values) {
      recording.deriveIncidents(!notifies.test(values));
    }

    @Override
    public void start(Serving serving) {
      stored.start(serving);
      recording.start();
    }

    @Override
    public List<Fault> faults() {
      return stored.faults();
    }

    @Override
    public void close() {
      recording.close();
      stored.close();
    }
  }
}
