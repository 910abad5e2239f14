package io.discovery.external;

import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Fault;
import io.discovery.api.parts.Feature;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.catalog.Part;
import io.discovery.catalog.alerts.Risk;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.config.schema.ConfigSection;
import io.discovery.config.schema.FollowedValues;
import io.discovery.external.ExternalJson.RunnerJson;
import io.discovery.external.ExternalJson.ServiceJson;
import io.discovery.external.part.ExternalPart;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.telemetry.metrics.FeatureMetric;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * External services, in an agent. A client agent runs nothing for them until the leader probes it.
 */
public final class ExternalFeature implements Feature {
  static final FeatureMetric CHECKS =
      FeatureMetric.gauge(
          Metric.TEMPLATE_STUCK,
          "discovery_external_checks",
          "Checks that this agent runs for external services.");

  static final FeatureMetric UNCHECKED =
      FeatureMetric.gauge(
          Metric.TEMPLATE_STUCK,
          "discovery_external_unchecked",
          "On servers: external services that no machine is checking.");

  @Override
  public List<ConfigSection> sections() {
    return List.of(ExternalKeys.SECTION);
  }

  @Override
  public Map<String, Class<?>> verbs() {
    return Map.of("external", ExternalCommand.class);
  }

  @Override
  public List<FeatureMetric> metrics() {
    return List.of(CHECKS, UNCHECKED);
  }

  @Override
  public List<Part<?>> parts() {
    return List.of(new ExternalPart());
  }

  @Override
  public Running open(Host host) {
    return new OnAgent(host);
  }

  private static final class OnAgent implements Running {
    private static final System.Logger LOG = System.getLogger("io.discovery.external");

    /** The pause between two searches of the catalog for registered checks. */
    private static final Duration SEARCH = Duration.ofSeconds(1);

    private final Host host;
    private final AgentParts agent;
    private final @Nullable OwnDeclarations declarations;
    private List<ExternalDeclaration> ofFiles = List.of();
    private List<ExternalDeclaration> registered = List.of();
    private @Nullable RequestForwarder api;
    private @Nullable SchedulerTask scheduler;
    private @Nullable Loop search;
    private volatile @Nullable RunnerLoop runner;
    private volatile @Nullable RegisteredChecks finder;

    OnAgent(Host host) {
      this.host = host;
      agent = host.parts();
      declarations = host.server() == null ? null : new OwnDeclarations(agent);
    }

    @Override
    public void addTo(Routes routes) {
      new ExternalEndpoints(agent, this::probed, this::listed).addTo(routes);
    }

    private Stream<ServiceJson> listed() {
      RegisteredChecks checks = finder;
      return ExternalEndpoints.all(agent.state(), checks == null ? List.of() : checks.refused());
    }

    @Override
    public synchronized void use(FollowedValues values) {
      List<ExternalDeclaration> before = ofFiles;
      ofFiles = values.get(ExternalKeys.SERVICES).all();
      if (declarations != null) {
        declarations.use(values);
      } else if (!ofFiles.equals(before)) {
        ofFiles.stream()
            .map(ExternalDeclaration::declared)
            .filter(each -> !each.runOn().contains(FoldedNames.fold(agent.node())))
            .findFirst()
            .ifPresent(each ->
                LOG.log(
                    System.Logger.Level.WARNING,
                    "an external service in "
                        + each.file()
                        + " has no effect, because this is a client agent; declare the service"
                        + " on the servers"));
      }
      updateRunner();
    }

    @Override
    public synchronized void start(Serving serving) {
      api = serving.api();
      Feature.Server server = host.server();
      if (server == null) {
        return;
      }
      scheduler = new SchedulerTask(agent, server.leadership(), Scheduler.SYSTEM, this::probed);
      scheduler.start();
      List<String> targets = host.config().get(ExternalKeys.TARGETS);
      if (targets.isEmpty()) {
        Objects.requireNonNull(declarations).useRegistered(List.of());
        return;
      }
      RegisteredChecks checks = new RegisteredChecks(new AllowedTargets(targets));
      finder = checks;
      Loop loop =
          Scheduler.SYSTEM.loop(
              "external-search",
              () -> {
                useRegistered(checks.in(agent.state().registry()));
                return SEARCH;
              });
      search = loop;
      var _ = agent.backend().ready().thenRun(loop::wake);
    }

    private synchronized void useRegistered(List<ExternalDeclaration> checks) {
      Objects.requireNonNull(declarations).useRegistered(checks);
      if (!checks.equals(registered)) {
        registered = checks;
        updateRunner();
      }
    }

    private void updateRunner() {
      RunnerLoop running = runner;
      if (running != null) {
        running.use(Stream.concat(ofFiles.stream(), registered.stream()).toList());
      }
    }

    private synchronized RunnerJson probed() {
      if (runner == null && api != null) {
        runner = new RunnerLoop(agent, api, host.runners(), Scheduler.SYSTEM);
        updateRunner();
      }
      RunnerLoop running = runner;
      return running == null ? new RunnerJson(false, 0, List.of()) : running.probed();
    }

    @Override
    public void explain(HttpExchange exchange, String service, BiConsumer<String, String> note) {
      List<ServiceJson> unchecked = listed().filter(each -> !each.problem().isEmpty()).toList();
      unchecked.stream()
          .filter(each -> each.service().isEmpty() && isCheckOf(service, each))
          .forEach(each ->
              note.accept(
                  "the servers do not run the check %s on %s: %s"
                      .formatted(each.id(), each.node(), each.problem()),
                  "correct the check or external_check_targets, or have consul-esm"
                      + " run the check"));
      unchecked.stream()
          .filter(each -> each.service().equalsIgnoreCase(service))
          .forEach(each ->
              note.accept(
                  "the external service on " + each.node() + " is not checked: " + each.problem(),
                  "check the declaration in "
                      + each.file()
                      + " on "
                      + String.join(", ", each.declaredBy())));
    }

    private boolean isCheckOf(String service, ServiceJson check) {
      return agent.state().registry().instances(service).stream()
          .filter(each -> each.node().value().name().equalsIgnoreCase(check.node()))
          .flatMap(each -> each.checks().stream())
          .anyMatch(each -> each.value().id().equals(check.id()));
    }

    @Override
    public List<Fault> faults() {
      if (declarations == null) {
        return List.of();
      }
      // A registered check that the servers refuse may be one that consul-esm runs.
      List<String> nodes =
          ExternalEndpoints.all(agent.state(), List.of())
              .filter(each -> !each.problem().isEmpty())
              .map(ServiceJson::node)
              .toList();
      return List.of(
          new Fault(
              Risk.EXTERNAL,
              Fault.USUAL_DELAY,
              nodes,
              "DNS may show outdated health. \"discovery external\" shows cause and remedy."));
    }

    @Override
    public void collect(MetricValues values) {
      RunnerLoop running = runner;
      values.add(CHECKS, running == null ? 0 : running.count());
      if (declarations != null) {
        values.add(UNCHECKED, listed().filter(each -> !each.problem().isEmpty()).count());
      }
    }

    @Override
    public synchronized void close() {
      Optional.ofNullable(declarations).ifPresent(OwnDeclarations::close);
      Optional.ofNullable(scheduler).ifPresent(SchedulerTask::close);
      Optional.ofNullable(search).ifPresent(Loop::close);
      Optional.ofNullable(runner).ifPresent(RunnerLoop::close);
    }
  }
}
