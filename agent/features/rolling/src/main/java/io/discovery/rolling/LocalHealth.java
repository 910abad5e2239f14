package io.discovery.rolling;

import io.discovery.catalog.Check;
import io.discovery.catalog.CheckStatus;
import io.discovery.catalog.Service;
import io.discovery.local.LocalAgent;
import io.discovery.localstate.ServiceReport;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.rolling.InstanceHealth;
import io.discovery.runtime.Scheduler;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the health of this machine's instances from their own checks. Blocks. */
record LocalHealth(LocalAgent local, Scheduler scheduler) {
  /** The health of an instance; null if it is not declared. */
  @Nullable InstanceHealth of(String id) {
    Service service = local.view().services().get(id);
    if (service == null) {
      return null;
    }
    // Read first, so that a result is never taken for newer than it is.
    long now = scheduler.nanos();
    List<ServiceReport.Measured> checks =
        local.serviceReport(service.name()).toCompletableFuture().join().declared().stream()
            .flatMap(declared -> declared.checks().stream())
            .filter(each -> each.kind() != null && each.check().serviceId().equals(id))
            .toList();
    return new InstanceHealth(
        checks.stream().mapToLong(each -> measuredAt(each, now)).min().orElse(Long.MAX_VALUE),
        checks.stream().map(this::problem).filter(it -> !it.isEmpty()).findFirst().orElse(""),
        checks.stream().anyMatch(each -> each.check().status() == CheckStatus.CRITICAL));
  }

  private static long measuredAt(ServiceReport.Measured of, long now) {
    // An alias has a new result only when it changes.
    if (of.kind() instanceof CheckKind.Alias) {
      return Long.MAX_VALUE;
    }
    return of.sinceResult() == ServiceReport.UNKNOWN ? Long.MIN_VALUE : now - of.sinceResult();
  }

  /** With {@code failures_before_critical}, the status stays passing after a failed run. */
  private String problem(ServiceReport.Measured of) {
    Check check = of.check();
    List<LocalAgent.Finding> results = local.history(check.id());
    if (!results.isEmpty() && results.getFirst().status() == CheckStatus.CRITICAL) {
      return "check " + check.id() + ": " + results.getFirst().output();
    }
    return check.status() == CheckStatus.CRITICAL
        ? "check " + check.id() + ": " + check.output()
        : "";
  }
}
