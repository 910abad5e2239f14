package io.discovery.rolling;

import io.discovery.api.parts.AgentParts;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.checks.Redirects;
import io.discovery.local.LocalAgent;
import io.discovery.localstate.Owner;
import io.discovery.localstate.ServiceReport;
import io.discovery.localstate.ServiceReport.Measured;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.rolling.core.InstanceHealth;
import io.discovery.rolling.part.Standby;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Judges an instance of this machine by the agent's report and by the history of its checks.
 *
 * @param id of the instance, or {@link InstanceHealth#NODE} for the checks of the machine in the
 *     report
 */
record DeclaredInstance(AgentParts agent, String id, ServiceReport.Declared declared) {

  /** An instance that has failed within this time may fail again without any change. */
  private static final Duration UNSTABLE = Duration.ofMinutes(10);

  /** What one check, or the state of a definition, says about an instance. */
  private record Finding(CheckStatus status, CheckStatus latest, String text) {}

  /**
   * @param now when the report was requested, ns
   */
  InstanceHealth health(long now) {
    List<Measured> checks = judged().filter(it -> it.check().serviceId().equals(id)).toList();
    List<Finding> findings = new ArrayList<>(checks.stream().map(this::finding).toList());
    if (!id.equals(InstanceHealth.NODE)) {
      findings.addAll(ofDefinition(checks));
    }
    Finding worst =
        findings.stream()
            .max(Comparator.comparing(Finding::latest))
            .orElse(new Finding(CheckStatus.PASSING, CheckStatus.PASSING, ""));
    return new InstanceHealth(
        oldest(checks.stream(), now),
        oldest(checks.stream().filter(it -> !(it.kind() instanceof CheckKind.Ttl)), now),
        findings.stream()
            .map(Finding::status)
            .max(CheckStatus::compareTo)
            .orElse(CheckStatus.PASSING),
        worst.latest(),
        worst.text(),
        traits(checks, findings));
  }

  /** The check of Puppet's last run cannot judge a turn: its own result depends on that turn. */
  private Stream<Measured> judged() {
    return declared.checks().stream()
        .filter(it -> it.kind() != null && !it.check().type().equals(Check.PUPPET))
        .filter(it -> !it.check().serviceId().isEmpty() || !it.file().isEmpty());
  }

  private Finding finding(Measured of) {
    Check check = of.check();
    List<LocalAgent.Finding> results = agent.local().history(check.id());
    boolean newer = !results.isEmpty() && results.getFirst().status().compareTo(check.status()) > 0;
    CheckStatus latest = newer ? results.getFirst().status() : check.status();
    String output = newer ? results.getFirst().output() : check.output();
    return new Finding(
        check.status(),
        latest,
        "check "
            + check.id()
            + ": "
            + (output.isBlank() ? latest.name().toLowerCase(Locale.ROOT) : output));
  }

  /**
   * An instance that is not announced has no traffic yet. One whose file is refused runs on an
   * older definition, which it loses with the agent's next start.
   */
  private List<Finding> ofDefinition(List<Measured> checks) {
    List<Finding> findings = new ArrayList<>();
    if (declared.checks().stream().anyMatch(it -> it.check().type().equals(Check.ANNOUNCEMENT))) {
      String text = declared.service().id() + " is not in DNS yet";
      findings.add(new Finding(CheckStatus.PASSING, CheckStatus.CRITICAL, text));
    }
    String own = declared.owner() instanceof Owner.File(String path) ? path : "";
    Map<String, List<String>> refused = agent.info().definitions().quarantined();
    Stream.concat(Stream.of(own), checks.stream().map(Measured::file))
        .filter(refused::containsKey)
        .map(file -> "the agent refuses the file " + file)
        .forEach(text -> findings.add(new Finding(CheckStatus.WARNING, CheckStatus.WARNING, text)));
    return findings;
  }

  private InstanceHealth.Traits traits(List<Measured> checks, List<Finding> findings) {
    String redirect =
        checks.stream()
            .filter(it -> it.kind() instanceof CheckKind.Http)
            .flatMap(it -> agent.local().history(it.check().id()).stream().limit(1))
            .map(it -> Redirects.hostIn(it.output()))
            .filter(host -> !host.isEmpty())
            .findFirst()
            .orElse("");
    boolean standby =
        Standby.is(declared.service(), checks.stream().map(Measured::check))
            && findings.stream().filter(it -> it.latest() == CheckStatus.CRITICAL).count() == 1;
    return new InstanceHealth.Traits(
        checks.size(), redirect, standby, declared.service().port() != 0);
  }

  private static long oldest(Stream<Measured> checks, long now) {
    // An alias has a new result only when it changes.
    return checks
        .filter(it -> !(it.kind() instanceof CheckKind.Alias))
        .mapToLong(it ->
            it.sinceResult() == ServiceReport.UNKNOWN ? Long.MIN_VALUE : now - it.sinceResult())
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** Whether its checks pass, and have not failed recently. The time is in ms since the epoch. */
  boolean isStable(long now) {
    return declared.checks().stream()
        .filter(it -> it.check().serviceId().equals(id))
        .allMatch(it ->
            it.check().status() == CheckStatus.PASSING
                && !it.flapping()
                && !hasFailedRecently(it.check(), now));
  }

  /** Failures before the first success are the start of the program. */
  private boolean hasFailedRecently(Check check, long now) {
    long since = now - UNSTABLE.toMillis();
    return agent.local().history(check.id()).reversed().stream()
        .dropWhile(it -> it.status() == CheckStatus.CRITICAL)
        .anyMatch(it -> it.status() == CheckStatus.CRITICAL && it.at() >= since);
  }

  /** Whether it enters the catalog as soon as the servers answer, as after a boot. */
  boolean isBeingRegistered() {
    return declared.syncStatus() != ServiceReport.SyncStatus.REGISTERED
        && declared.refusal() == null;
  }

  /**
   * Whether none of its checks had failed that long ago. Maintenance, the wait for an announcement
   * and the start of a program are no failures.
   */
  boolean served(Duration ago) {
    return declared.checks().stream()
        .filter(it -> it.kind() != null && !it.starting())
        .filter(it -> it.check().status() == CheckStatus.CRITICAL)
        .allMatch(it ->
            !it.inherited()
                && it.unchanged() != ServiceReport.UNKNOWN
                && it.unchanged() < ago.toNanos());
  }
}
