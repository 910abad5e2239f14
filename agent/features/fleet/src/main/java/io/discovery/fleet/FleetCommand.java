package io.discovery.fleet;

import io.discovery.api.http.PercentEncoding;
import io.discovery.command.ApiVerb;
import io.discovery.command.Columns;
import io.discovery.command.FormatOption;
import io.discovery.command.Response;
import io.discovery.command.StatusText;
import io.discovery.fleet.FleetJson.MachineVersion;
import io.discovery.fleet.FleetJson.VersionGroup;
import io.discovery.fleet.FleetJson.Versions;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code fleet}. */
@Command(
    name = "fleet",
    description = {
      "Shows which configuration version of Puppet the machines run.",
      "Also lists those that are failed, down, held, disabled, overdue, in noop mode or unknown."
    })
public final class FleetCommand extends ApiVerb {
  /** Machines that are listed without {@code -all}: one screen. */
  private static final int LISTED = 20;

  @Mixin private FormatOption format;

  @Option(names = "-node", paramLabel = "NAME", description = "Only this machine.")
  private String node = "";

  @Option(
      names = "-service",
      paramLabel = "NAME",
      description = "Only the machines with this service.")
  private String service = "";

  @Option(names = "-all", description = "Lists every machine, also in a large cluster.")
  private boolean all;

  @Override
  protected void run() {
    Response answer =
        client()
            .send(
                "GET",
                PercentEncoding.target("/v1/fleet/puppet?stale&node={}&service={}", node, service))
            .ok();
    Versions found = answer.as(Versions.class);
    format.print(answer, () -> print(found));
    failIf(found.machines().isEmpty());
  }

  private void print(Versions found) {
    if (found.machines().isEmpty()) {
      warn("No machine with an agent matches; see \"discovery catalog nodes\".");
      return;
    }
    Columns versions = new Columns("Version", "Environment", "Machines", "States");
    for (VersionGroup each : found.versions()) {
      String states =
          each.states().entrySet().stream()
              .map(it -> it.getValue() + " " + it.getKey())
              .collect(Collectors.joining(", "));
      versions.row(version(each.version()), each.environment(), each.machines(), states);
    }
    versions.print(out());
    println("");
    printMachines(found.machines());
    found.notes().forEach(note -> show(note));
  }

  private void printMachines(List<MachineVersion> machines) {
    List<String> worstFirst = List.of("critical", "warning", MachineVersions.UNKNOWN, "passing");
    List<MachineVersion> listed =
        all || machines.size() <= LISTED
            ? machines
            : machines.stream()
                .filter(each -> !each.flags().isEmpty())
                .sorted(Comparator.comparingInt(each -> worstFirst.indexOf(each.status())))
                .limit(LISTED)
                .toList();
    Columns table = new Columns("Node", "Version", "Last run", "State", "Details");
    for (MachineVersion each : listed) {
      table.row(
          each.node(),
          version(each.version()),
          each.lastRun(),
          StatusText.of(each.status(), each.state()),
          each.message());
    }
    if (!listed.isEmpty()) {
      table.print(out());
    }
    if (listed.size() < machines.size()) {
      println("Add -all to list all " + machines.size() + " machines.");
    }
  }

  private static String version(String reported) {
    return reported.isEmpty() ? "(unknown)" : reported;
  }
}
