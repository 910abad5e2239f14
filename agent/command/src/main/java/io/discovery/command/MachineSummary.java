package io.discovery.command;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.model.InstanceHealthJson;
import io.discovery.api.model.LookupsJson;
import io.discovery.api.model.LookupsJson.UsedService;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A machine as {@code why} and {@code timeline} explain it: what it serves, what it uses, and its
 * last Puppet run. A part that cannot be read is null, and {@code notes} says why.
 */
public record MachineSummary(
    Machine machine,
    @Nullable List<InstanceHealthJson> serves,
    @Nullable LookupsJson uses,
    @Nullable Puppet puppet,
    List<String> notes) {
  /** A mistyped service should not wait long for servers that do not answer. */
  private static final Duration WAIT = Duration.ofSeconds(2);

  /** A balancer or a resolver uses all services. */
  private static final int USES_LISTED = 10;

  /** The members of a row of {@code /v1/overview/nodes} that are needed here. */
  public record Machine(String name, String status, String address, boolean down) {}

  /** The same of {@code /v1/fleet/puppet}. */
  public record Puppet(
      String version, String lastRun, String state, String status, String message) {}

  private record Machines(List<Machine> nodes) {}

  private record Runs(List<Puppet> machines) {}

  /**
   * The machine of this name, or else the only one whose name continues with a domain. Empty also
   * if no server tells it.
   */
  public static Optional<Machine> find(ApiClient agent, String name) {
    List<Machine> similar;
    try {
      String path = PercentEncoding.target("/v1/overview/nodes?stale&search={}", name);
      similar = agent.withReadTimeout(WAIT).get(path).as(Machines.class).nodes();
    } catch (ApiException e) {
      return Optional.empty();
    }
    List<Machine> ofHost =
        similar.stream().filter(it -> it.name().split("\\.", 2)[0].equalsIgnoreCase(name)).toList();
    return similar.stream()
        .filter(it -> it.name().equalsIgnoreCase(name))
        .findAny()
        .or(() -> ofHost.size() == 1 ? ofHost.stream().findAny() : Optional.empty());
  }

  /** The instances on a machine, also the absent ones. */
  public static List<InstanceHealthJson> instances(ApiClient client, String node) {
    String path = PercentEncoding.target(InstanceHealthJson.PATH + "?stale&node={}", node);
    return client.send("GET", path).ok().list(InstanceHealthJson.class);
  }

  public static MachineSummary read(ApiClient client, Machine machine) {
    String lookups = PercentEncoding.target(LookupsJson.PATH + "{}?stale", machine.name());
    String runs = PercentEncoding.target("/v1/fleet/puppet?stale&node={}", machine.name());
    List<String> notes = new ArrayList<>();
    return new MachineSummary(
        machine,
        part(notes, () -> instances(client, machine.name())),
        part(notes, () -> client.send("GET", lookups).ok().as(LookupsJson.class)),
        part(
            notes,
            () ->
                client.send("GET", runs).ok().as(Runs.class).machines().stream()
                    .findAny()
                    .orElse(null)),
        notes);
  }

  private static <T> @Nullable T part(List<String> notes, Supplier<@Nullable T> reader) {
    try {
      return reader.get();
    } catch (ApiException e) {
      notes.add(String.valueOf(e.getMessage()));
      return null;
    }
  }

  /** Whether the machine is up, and all of its instances serve. */
  public boolean servesAll() {
    return !machine.down()
        && serves != null
        && serves.stream().allMatch(InstanceHealthJson::healthy);
  }

  public void print(PrintWriter out) {
    String state =
        switch (machine.status()) {
          case "passing" -> "healthy";
          case "maintenance" -> "in maintenance";
          case "warning" -> "up, with a warning";
          default -> machine.status();
        };
    StatusText verdict =
        machine.down() ? StatusText.of("down") : StatusText.of(machine.status(), state);
    out.println(
        StatusText.join(
            out,
            "The machine %s (%s) is ".formatted(machine.name(), machine.address()),
            verdict,
            "."));
    if (serves == null || serves.isEmpty()) {
      line(out, "serves", serves == null ? "unknown" : "nothing");
    } else {
      serves.forEach(each -> print(out, each));
    }
    printUses(out);
    if (puppet == null) {
      line(out, "Puppet", "unknown");
    } else {
      line(
          out,
          "Puppet",
          StatusText.of(puppet.status(), puppet.state()),
          puppet.message().isEmpty() ? "" : ": " + puppet.message(),
          puppet.version().isEmpty() ? "" : "; version " + puppet.version(),
          puppet.lastRun().isEmpty() ? "" : "; last run " + puppet.lastRun());
    }
    notes.stream().distinct().forEach(each -> line(out, "note", each));
  }

  private static void print(PrintWriter out, InstanceHealthJson of) {
    StatusText status =
        of.unchecked() && of.status().equals("passing")
            ? StatusText.of("no check")
            : StatusText.of(of.status(), of.absent() ? "absent" : of.status());
    line(
        out,
        "serves",
        of.service() + (of.id().equals(of.service()) ? "" : " (" + of.id() + ")") + ": ",
        status,
        of.answered() ? ", in DNS; " : ", NOT in DNS; ",
        of.healthyElsewhere() == 0 ? "none" : of.healthyElsewhere(),
        " healthy on other machines");
  }

  private void printUses(PrintWriter out) {
    List<UsedService> all = uses == null ? List.of() : uses.services();
    if (all.isEmpty()) {
      line(out, "uses", uses != null && uses.recorded() ? "no lookup is recorded" : "unknown");
    }
    for (UsedService each : all.subList(0, Math.min(USES_LISTED, all.size()))) {
      String where = each.datacenter().isEmpty() ? "" : " in " + each.datacenter();
      line(
          out,
          "uses",
          "%s%s by %s, last at %s".formatted(each.service(), where, each.via(), each.last()));
    }
    if (all.size() > USES_LISTED) {
      line(out, "uses", "and %d more".formatted(all.size() - USES_LISTED));
    }
  }

  private static void line(PrintWriter out, String label, Object... parts) {
    out.println("  %-8s ".formatted(label) + StatusText.join(out, parts));
  }
}
