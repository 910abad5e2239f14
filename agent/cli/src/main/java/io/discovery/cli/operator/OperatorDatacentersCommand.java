package io.discovery.cli.operator;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.model.OperatorJson.DatacenterJson;
import io.discovery.api.model.OperatorJson.DatacenterServer;
import io.discovery.api.model.OperatorJson.RemovalJson;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.Columns;
import io.discovery.command.FormatOption;
import io.discovery.command.Response;
import io.discovery.command.StatusText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code operator datacenters}: state of the other datacenters; forgets one. */
@Command(
    name = "datacenters",
    description = {
      "Shows the other datacenters as a server sees them, the nearest first.",
      "Exits with 1 if a datacenter is unreachable, and prints the reason."
    })
final class OperatorDatacentersCommand extends ApiVerb {
  private static final String PATH = "/v1/operator/datacenters";
  private static final double MILLIS = 1e3;

  @Mixin private FormatOption format;

  @Option(
      names = "-remove",
      paramLabel = "<name>",
      description =
          "Makes all servers forget the named datacenter. The datacenter reappears if"
              + " it connects again.")
  private String remove = "";

  @Override
  protected void run() {
    if (remove.isEmpty()) {
      list();
    } else {
      format.requireText();
      remove();
    }
  }

  private void list() {
    Response answer = client().get(PATH);
    List<DatacenterJson> all = answer.list(DatacenterJson.class);
    format.print(answer, () -> print(all));
    failIf(!all.stream().allMatch(DatacenterJson::reachable));
  }

  private static StatusText state(DatacenterJson of) {
    if (!of.reachable()) {
      return StatusText.bad("unreachable");
    }
    return of.knownLeader() ? StatusText.good("reachable") : StatusText.warning("no leader");
  }

  private void print(List<DatacenterJson> all) {
    if (all.isEmpty()) {
      println("No other datacenter is known.");
      return;
    }
    Columns table = new Columns("Datacenter", "State", "Connected", "RTT", "Topics", "Age");
    List<String> problems = new ArrayList<>();
    for (DatacenterJson each : all) {
      long connected = each.servers().stream().filter(DatacenterServer::connected).count();
      Double roundTrip = each.roundTripMillis();
      if (!each.reachable()) {
        problems.add(each.name() + ": " + each.problem());
      }
      table.row(
          each.name(),
          state(each),
          connected + " of " + each.servers().size(),
          roundTrip == null ? "" : String.format(Locale.ROOT, "%.1fms", roundTrip),
          each.topics(),
          String.format(Locale.ROOT, "%.0fs", each.ageMillis() / MILLIS));
    }
    table.print(out());
    problems.forEach(this::show);
  }

  private void remove() {
    RemovalJson result =
        client().delete(PATH + "/" + PercentEncoding.encode(remove)).as(RemovalJson.class);
    List<String> unconfirmed = result.unconfirmed();
    println(
        result.known()
            ? "Removed datacenter " + remove + "."
            : "Nothing to remove on this server: it knows no datacenter named " + remove + ".");
    if (!unconfirmed.isEmpty()) {
      throw new ApiException(
          "These servers did not confirm the removal: "
              + String.join(", ", unconfirmed)
              + ". Repeat the command when they are running.");
    }
  }
}
