package io.discovery.doctor;

import io.discovery.api.json.Json;
import io.discovery.command.AgentProgram;
import io.discovery.command.ApiClient;
import io.discovery.command.ApiVerb;
import io.discovery.command.FormatOption;
import io.discovery.command.StatusText;
import io.discovery.doctor.Finding.Status;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code doctor}: examines this host, with or without a running agent. */
@Command(
    name = "doctor",
    description = {
      "Examines this machine and its agent, and prints each finding with a remedy.",
      "Changes nothing and prints no secrets. Exits with 1 if it finds a problem."
    })
public final class DoctorCommand extends ApiVerb implements AgentProgram.Receiver {
  @Option(
      names = {"-config-file", "-config-dir"},
      paramLabel = "<path>",
      description =
          "Configuration file or directory to examine; may be repeated. Default: the"
              + " configuration of the running agent, or else of the systemd unit.")
  private List<String> paths = new ArrayList<>();

  @Option(
      names = "-strict",
      description = "Also exits with 1 after a warning, or if something was not examined.")
  private boolean strict;

  @Option(
      names = "-timeout",
      paramLabel = "<duration>",
      description = "Time limit for all probes together, default 30s.")
  private Duration timeout = Duration.ofSeconds(30);

  @Mixin private FormatOption format;

  private @Nullable AgentProgram program;

  /** The output of {@code -format=json}. */
  record ReportJson(String version, String time, List<FindingJson> findings) {}

  /** A {@link Finding} of the probe with that name. */
  record FindingJson(String probe, String status, String text, String remedy) {}

  @Override
  public void use(AgentProgram installed) {
    program = installed;
  }

  @Override
  protected void run() throws InterruptedException {
    boolean json = format.isJson();
    if (!timeout.isPositive()) {
      throw usageError("-timeout must be positive");
    }
    AgentProgram installed = Objects.requireNonNull(program);
    // A probe takes up to three steps that can wait, one after the other.
    Machine machine = Machine.local(timeout.dividedBy(3));
    Map<String, List<Finding>> findings =
        probes(machine, installed, paths, client(), namesAddress(), timeout).findings();
    machine.processes().stop().join();
    ReportJson report = report(installed, findings);
    Map<Status, Long> counts =
        findings.values().stream()
            .flatMap(List::stream)
            .collect(Collectors.groupingBy(Finding::status, Collectors.counting()));
    if (json) {
      println(Json.text(report));
    } else {
      print(report, counts);
    }
    failIf(counts.containsKey(Status.PROBLEM));
    failIf(strict && (counts.containsKey(Status.WARNING) || counts.containsKey(Status.UNKNOWN)));
  }

  static ReportJson report(AgentProgram installed, Map<String, List<Finding>> findings) {
    List<FindingJson> lines = new ArrayList<>();
    findings.forEach((probe, all) ->
        all.forEach(each ->
            lines.add(
                new FindingJson(
                    probe,
                    each.status().name().toLowerCase(Locale.ROOT),
                    each.text(),
                    each.remedy()))));
    String time = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    return new ReportJson(installed.version(), time, lines);
  }

  /**
   * @param named whether the user has named the address of the agent
   */
  static Probes probes(
      Machine machine,
      AgentProgram installed,
      List<String> paths,
      ApiClient api,
      boolean named,
      Duration timeout) {
    List<String> arguments = paths.stream().map(each -> "-config-file=" + each).toList();
    ApiClient client = api.withReadTimeout(machine.timeout());
    Probes probes = new Probes(timeout);
    Future<LocalInstallation> agent =
        Probes.start(() -> LocalInstallation.find(machine, installed, arguments, client, named));
    Future<List<LocalInstallation.Server>> servers = Probes.start(() -> agent.get().servers());
    Future<ServerReports> reports = Probes.start(() -> ServerReports.ask(agent.get()));
    probes.add("platform", () -> PlatformProbe.examine(machine));
    probes.add("configuration", () -> agent.get().configuration().findings());
    probes.add("unit", () -> UnitProbe.examine(machine));
    // A blocked port is printed before its symptoms, which the next three probes find.
    probes.add("firewall", () -> FirewallProbe.examine(machine, agent.get().node(), servers.get()));
    probes.add("agent", () -> AgentProbe.examine(machine, agent.get(), installed.version()));
    probes.add("servers", () -> ServersProbe.examine(machine, servers.get()));
    probes.add("ports", () -> reports.get().ports(agent.get().node()));
    probes.add(
        "selinux",
        () -> SelinuxProbe.examine(machine, () -> agent.get().node().dnsPort(), Instant.now()));
    probes.add("clock", () -> ClockProbe.examine(reports));
    probes.add(
        "certificate", () -> CertificateProbe.examine(agent.get().configuration(), Instant.now()));
    probes.add("resolver", () -> ResolverProbe.examine(machine, agent.get()));
    probes.add("puppet", () -> PuppetProbe.examine(machine));
    probes.add("puppet-server", () -> PuppetServerProbe.examine(machine, agent.get()));
    return probes;
  }

  private void print(ReportJson report, Map<Status, Long> counts) {
    println("discovery v" + report.version() + ", " + report.time());
    for (FindingJson each : report.findings()) {
      show(
          StatusText.of(each.status()).padded(8), " %-14s %s".formatted(each.probe(), each.text()));
      if (!each.remedy().isEmpty()) {
        show("%-8s %-14s %s".formatted("", "  remedy", each.remedy()));
      }
    }
    println(
        "Problems: %d. Warnings: %d. Not examined: %d."
            .formatted(
                counts.getOrDefault(Status.PROBLEM, 0L),
                counts.getOrDefault(Status.WARNING, 0L),
                counts.getOrDefault(Status.UNKNOWN, 0L)));
  }
}
