package io.discovery.catalog.expected;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.EntrySize;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceKey;
import io.discovery.catalog.registry.InstanceState;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * An instance that has left the catalog without being withdrawn, as it was last registered. The
 * times are cluster times.
 *
 * @param untilMillis when it expires
 * @param checks those of the instance and its node that have notes; only maintenance has an output
 * @param declared whether a file declares it. If not, only the restart budget and {@link
 *     RefusedFiles} read it.
 * @param stopped whether a signal has stopped its agent, and no operator has released it since
 */
public record Absence(
    Node node,
    Service service,
    Cause cause,
    long sinceMillis,
    long untilMillis,
    List<Check> checks,
    boolean declared,
    boolean stopped) {
  /** How long an instance stays absent: a long weekend and the delivery of a spare part, ms. */
  public static final long MAX_MILLIS = 7 * 86_400_000L;

  /** How long a stopped instance counts in budgets: enough for a reboot or a small repair, ms. */
  public static final long STOPPED_MILLIS = 3_600_000;

  /** How long a reinstalled machine may take to declare it again: two runs of Puppet, ms. */
  public static final long REINSTALL_MILLIS = 3_600_000;

  public Absence {
    checks = List.copyOf(checks);
  }

  /** What has happened to the machine. Snapshots contain the names. */
  public enum Cause {
    SHUT_DOWN("is shut down"),
    FAILED("has failed"),
    REINSTALLED("was reinstalled"),
    REFUSED("has refused a definition file");

    private final String text;

    Cause(String text) {
      this.text = text;
    }

    /** The rest of a sentence that begins with the machine. */
    public String text() {
      return text;
    }
  }

  public InstanceKey key() {
    return new InstanceKey(FoldedNames.fold(node.name()), service.id());
  }

  /** Whether the instance or its node was in maintenance when it left. */
  public boolean inMaintenance() {
    return checks.stream().anyMatch(Absence::isMaintenance);
  }

  public InstanceState state() {
    return inMaintenance() ? InstanceState.OUT_OF_SERVICE : InstanceState.ABSENT;
  }

  public static boolean isMaintenance(Check check) {
    return check.id().equals(Check.NODE_MAINTENANCE)
        || check.id().startsWith(Check.SERVICE_MAINTENANCE);
  }

  /** The instance with one critical check, as if its agent had failed. Its indexes are 0. */
  public Instance instance() {
    Check health =
        new Check(
            Check.SERF_HEALTH,
            "Serf Health Status",
            CheckStatus.CRITICAL,
            "",
            "Absent: the machine " + cause.text(),
            "",
            "",
            List.of(),
            "",
            0);
    return new Instance(unversioned(node), unversioned(service), List.of(unversioned(health)));
  }

  private static <T> Versioned<T> unversioned(T value) {
    return new Versioned<>(value, 0, 0);
  }

  /** The checks that an absence keeps. */
  public static List<Check> checksOf(NodeEntry on, String serviceId) {
    return on.checks().values().stream()
        .map(Versioned::value)
        .filter(c -> c.serviceId().isEmpty() || c.serviceId().equals(serviceId))
        .filter(c -> !c.notes().isEmpty() || isMaintenance(c))
        .map(c ->
            new Check(
                    c.id(),
                    c.name(),
                    c.status(),
                    c.notes(),
                    isMaintenance(c) ? c.output() : "",
                    c.serviceId(),
                    "",
                    List.of(),
                    c.type(),
                    0)
                .withDecision(isMaintenance(c) ? c.decision() : null))
        .toList();
  }

  public Absence reinstalled(long now) {
    return new Absence(
        node,
        service,
        Cause.REINSTALLED,
        sinceMillis,
        now + REINSTALL_MILLIS,
        checks,
        declared,
        stopped);
  }

  public Absence withoutChecks(Predicate<Check> dropped) {
    return new Absence(
        node,
        service,
        cause,
        sinceMillis,
        untilMillis,
        checks.stream().filter(dropped.negate()).toList(),
        declared,
        stopped);
  }

  /** Its agent runs again, so the maintenance from before no longer says anything. */
  public Absence refused() {
    return new Absence(
            node,
            service,
            Cause.REFUSED,
            sinceMillis,
            sinceMillis + MAX_MILLIS,
            checks,
            /* declared= */ true,
            stopped)
        .withoutChecks(Absence::isMaintenance);
  }

  public Absence released() {
    return new Absence(
        node, service, cause, sinceMillis, untilMillis, checks, declared, /* stopped= */ false);
  }

  long bytes() {
    return Stream.concat(Stream.<Object>of(node, service), checks.stream())
        .mapToLong(each -> EntrySize.bytes(unversioned(each)))
        .sum();
  }
}
