package io.discovery.catalog.alerts;

import io.discovery.catalog.refusal.ReleasedTexts;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.Registry;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A fault of discovery itself, which no check of a service shows. While an agent sees one, it has a
 * check with a warning for it. The checks have a service of their own, because a check of the node
 * would take its other services out of {@code ?passing}.
 */
public enum Risk {
  ACCESS("lookups find nothing, because a permission is missing"),
  CERTIFICATES("certificates expire"),
  CLOCKS("the clocks of the servers differ"),
  CONFIGURATION("a change of the configuration was undone"),
  DATACENTER("another datacenter is unavailable"),
  DEFINITIONS("definition files are refused"),
  DESCRIPTORS("an agent has run out of file descriptors"),
  DUPLICATE("two machines have the same node name"),
  EDITS("keys from Git were edited by hand"),
  EXTERNAL("external services are not checked"),
  GIT("a Git source does not follow its branch"),
  GOSSIP("gossip is blocked"),
  LAG("a server does not keep up"),
  MIRROR("the mirror of Consul is out of date"),
  PEERS("the cluster tolerates fewer failures than it was set up for"),
  QUOTA("the state is nearly full"),
  SILENT("agents do not reach the servers"),
  SNAPSHOTS("automatic snapshots are overdue"),
  STALE("agents answer with old data"),
  THREADS("an agent cannot start threads or programs"),
  TIMELINE("a server cannot store the timeline"),
  UNITS("a systemd unit of discovery is broken"),
  WATCHES("a watch does not handle its changes");

  /** The service of the checks. */
  public static final String SERVICE = "discovery-risks";

  /** Most different lists of names in a summary. Servers usually agree on one. */
  private static final int MAX_LISTS = 3;

  private final String summary;

  Risk(String summary) {
    this.summary = summary;
  }

  /** A clause for the subject of a message. */
  public String summary() {
    return summary;
  }

  /** The same with the names of what is broken, as these machines report them. */
  public String summary(Registry registry, Set<String> nodes) {
    List<String> names =
        registry.instances(SERVICE).stream()
            .filter(each -> nodes.contains(each.node().value().name()))
            .map(this::names)
            .filter(each -> !each.isEmpty())
            .distinct()
            .sorted()
            .limit(MAX_LISTS)
            .toList();
    return names.isEmpty() ? summary : summary + " (" + String.join("; ", names) + ")";
  }

  private String names(Instance reporter) {
    String names = reporter.service().value().meta().get(label());
    if (names != null || !namesObjects()) {
      return Objects.requireNonNullElse(names, "");
    }
    return reporter.checks().stream()
        .filter(each -> each.value().id().equals(checkId()))
        .map(each -> ReleasedTexts.namesOfRisk(each.value().output()))
        .collect(Collectors.joining());
  }

  /** Whether the service has the names of what is broken, as the metadata {@link #label}. */
  public boolean namesObjects() {
    return switch (this) {
      case DATACENTER, EDITS, EXTERNAL, GIT, PEERS -> true;
      default -> false;
    };
  }

  /** Its name in metrics and incidents. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  public String checkId() {
    return SERVICE + ":" + label();
  }
}
