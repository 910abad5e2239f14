package io.discovery.expected;

import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Feature;
import io.discovery.api.parts.OwnApi;
import io.discovery.catalog.Expectations;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.health.ServiceHealth;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.config.schema.ConfigKey;
import io.discovery.config.schema.ConfigSection;
import io.discovery.localstate.explanation.Explanation;
import io.discovery.runtime.Scheduler;
import io.discovery.telemetry.metrics.FeatureMetric;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Absent instances and retired machines, in an agent. */
public final class ExpectedFeature implements Feature {
  private static final ConfigSection SECTION = new ConfigSection();

  private static final ConfigKey<Boolean> AUTOSCALED =
      SECTION
          .bool("autoscaled", false)
          .doc(
              "Whether a shutdown retires this machine, so that its instances are not reported as"
                  + " absent. Default: false.");

  static final FeatureMetric ABSENT =
      FeatureMetric.gauge(
          Metric.SYNC_PENDING,
          "discovery_absent_instances",
          "On servers: declared instances whose machines are gone, but not retired.",
          "service");

  @Override
  public List<ConfigSection> sections() {
    return List.of(SECTION);
  }

  @Override
  public Map<String, Class<?>> verbs() {
    return Map.of("retire", RetireCommand.class);
  }

  @Override
  public List<FeatureMetric> metrics() {
    return List.of(ABSENT);
  }

  @Override
  public Running open(Host host) {
    return new OnAgent(host);
  }

  private static final class OnAgent implements Running {
    private final AgentParts agent;
    private final Declarer declarer;
    private volatile @Nullable OwnApi api;

    OnAgent(Host host) {
      agent = host.parts();
      declarer =
          new Declarer(
              agent,
              host.config().get(AUTOSCALED),
              host.vertx().getOrCreateContext(),
              Scheduler.SYSTEM);
    }

    @Override
    public void addTo(Routes routes) {
      new ExpectedEndpoints(agent).addTo(routes);
    }

    @Override
    public void start(Serving serving) {
      api = new OwnApi(serving.api(), agent.node());
      declarer.start();
    }

    @Override
    public CompletionStage<Explanation> addInstances(Explanation found) {
      OwnApi serving = api;
      return serving == null
          ? CompletableFuture.completedFuture(found)
          : new AbsenceExplainer(agent, serving).extend(found);
    }

    @Override
    public CompletionStage<?> stopping() {
      return declarer.flush();
    }

    @Override
    public CompletionStage<?> leaving() {
      return declarer.leave();
    }

    @Override
    public void collect(MetricValues values) {
      Snapshot state = agent.state();
      boolean onlyPassing = agent.settings().page().onlyPassing();
      Expectations.absent(state).stream()
          .map(each -> FoldedNames.fold(each.service().name()))
          .distinct()
          .sorted()
          .forEach(name ->
              values.add(ABSENT, ServiceHealth.of(state, name, onlyPassing).absent(), name));
    }

    @Override
    public void close() {
      declarer.close();
    }
  }
}
