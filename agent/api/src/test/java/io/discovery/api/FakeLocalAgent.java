package io.discovery.api;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.local.LocalAgent;
import io.discovery.local.LocalViews;
import io.discovery.localstate.LocalView;
import io.discovery.localstate.ServiceReport;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.ServiceDefinition;
import io.discovery.localstate.intervention.Intervention;
import io.discovery.runtime.StorageFull;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A local agent that stores definitions and reports, but runs no checks. */
final class FakeLocalAgent implements LocalAgent {
  private final TreeMap<String, Service> services = new TreeMap<>();
  private final TreeMap<String, Check> checks = new TreeMap<>();
  private final TreeMap<String, CheckKind> kinds = new TreeMap<>();
  private final TreeMap<String, Intervention> interventions = new TreeMap<>();
  private final LocalViews views = new LocalViews();
  private volatile boolean diskFull;

  void fillDisk() {
    diskFull = true;
  }

  @Override
  public CompletionStage<Void> runChecks(String serviceId, boolean discard) {
    return CompletableFuture.completedStage(null);
  }

  @Override
  public LocalViews views() {
    return views;
  }

  @Override
  public synchronized LocalView view() {
    return new LocalView(
        new TreeMap<>(services),
        new TreeMap<>(checks),
        new TreeMap<>(),
        List.copyOf(interventions.values()),
        Set.of(),
        Map.of(),
        null,
        false,
        "");
  }

  @Override
  public CompletionStage<ServiceReport> serviceReport(String serviceName) {
    return CompletableFuture.completedStage(new ServiceReport(List.of(), List.of()));
  }

  /** Returns only the latest result. */
  @Override
  public synchronized List<Finding> history(String checkId) {
    Check check = checks.get(checkId);
    return check == null
        ? List.of()
        : List.of(new Finding(0, check.status(), check.output(), false));
  }

  @Override
  public synchronized CompletionStage<Void> register(
      ServiceDefinition definition, boolean replaceChecks) {
    Service service = definition.service();
    services.put(service.id(), service);
    if (replaceChecks) {
      checks.values().removeIf(check -> check.serviceId().equals(service.id()));
    }
    definition.checks().forEach(check -> put(check, service));
    return done();
  }

  @Override
  public synchronized CompletionStage<Void> register(CheckDefinition check) {
    if (check.serviceId().isEmpty()) {
      put(check, Service.of("", "", 0));
      return done();
    }
    Service service = services.get(check.serviceId());
    if (service == null) {
      return refuse(true, "ServiceID \"" + check.serviceId() + "\" does not exist");
    }
    put(check, service);
    return done();
  }

  private void put(CheckDefinition check, Service service) {
    kinds.put(check.id(), check.kind());
    checks.put(
        check.id(),
        new Check(
            check.id(),
            check.name(),
            check.initialStatus(),
            check.notes(),
            "",
            service.id(),
            service.name(),
            service.tags(),
            check.kind().type(),
            0));
  }

  @Override
  public synchronized CompletionStage<Void> deregisterService(String id) {
    return services.remove(id) == null ? refuse(true, "unknown service ID: " + id) : done();
  }

  @Override
  public synchronized CompletionStage<Void> deregisterCheck(String id) {
    return checks.remove(id) == null ? refuse(true, "unknown check ID: " + id) : done();
  }

  @Override
  public synchronized CompletionStage<Void> report(
      String checkId, CheckStatus status, String output) {
    Check old = checks.get(checkId);
    if (old == null || !(kinds.get(checkId) instanceof CheckKind.Ttl)) {
      return refuse(old == null, "CheckID \"" + checkId + "\" does not have associated TTL");
    }
    checks.put(checkId, old.withResult(status, output));
    return done();
  }

  @Override
  public synchronized CompletionStage<Void> intervene(Intervention intervention) {
    String id = intervention.key().serviceId();
    if (!id.isEmpty() && !services.containsKey(id)) {
      return refuse(true, "unknown service ID: " + id);
    }
    interventions.put(intervention.key().checkId(), intervention);
    if (intervention.key().kind() == Intervention.Kind.MAINTENANCE) {
      checks.put(intervention.key().checkId(), maintenance(intervention));
    }
    return done();
  }

  private static Check maintenance(Intervention of) {
    Intervention.Key key = of.key();
    return new Check(
        key.checkId(),
        "Maintenance Mode",
        CheckStatus.CRITICAL,
        of.reason(),
        "",
        key.serviceId(),
        "",
        List.of(),
        "",
        0);
  }

  @Override
  public synchronized CompletionStage<Void> endIntervention(Intervention.Key key) {
    interventions.remove(key.checkId());
    checks.remove(key.checkId());
    return done();
  }

  private CompletionStage<Void> done() {
    views.publish(view());
    if (diskFull) {
      return CompletableFuture.failedStage(
          new NotPersisted("in effect, but not stored", new StorageFull("no disk space")));
    }
    return CompletableFuture.runAsync(() -> {});
  }

  private static CompletionStage<Void> refuse(boolean unknown, String why) {
    return CompletableFuture.failedStage(new Refusal(unknown, why));
  }
}
