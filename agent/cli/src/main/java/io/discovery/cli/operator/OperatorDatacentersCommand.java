package io.discovery.cli.operator;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.Columns;
import io.discovery.command.JsonValues;
import io.discovery.command.Response;
import io.discovery.document.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code operator datacenters}: state of the other datacenters; forgets one. */
@Command(
    name = "datacenters",
    description = {
      "Shows the other datacenters as a server sees them, the nearest first.",
      "Exits with 1 if one is unreachable, and prints the reason."
    })
final class OperatorDatacentersCommand extends ApiVerb {
  private static final String PATH = "/v1/operator/datacenters";
  private static final double MILLIS = 1e3;

  @Option(
      names = "-remove",
      paramLabel = "<name>",
      description = "Makes all servers forget this datacenter. It returns if it connects again.")
  private String remove = "";

  @Override
  protected void run() {
    if (remove.isEmpty()) {
      list();
    } else {
      remove();
    }
  }

  private void list() {
    List<Value> all = JsonValues.items(client().get(PATH).json());
    if (all.isEmpty()) {
      println("No other datacenter is known.");
      return;
    }
    Columns table = new Columns("Datacenter", "State", "Connected", "RTT", "Topics", "Age");
    List<String> problems = new ArrayList<>();
    for (Value each : all) {
      List<Value> servers = JsonValues.items(JsonValues.member(each, "Servers"));
      String roundTrip = JsonValues.text(each, "RoundTripMillis");
      if (!is(each, "Reachable")) {
        problems.add(JsonValues.text(each, "Name") + ": " + JsonValues.text(each, "Problem"));
      }
      table.row(
          JsonValues.text(each, "Name"),
          !is(each, "Reachable")
              ? "unreachable"
              : is(each, "KnownLeader") ? "reachable" : "no leader",
          servers.stream().filter(server -> is(server, "Connected")).count()
              + " of "
              + servers.size(),
          roundTrip.isEmpty()
              ? ""
              : String.format(Locale.ROOT, "%.1fms", Double.parseDouble(roundTrip)),
          JsonValues.text(each, "Topics"),
          String.format(
              Locale.ROOT, "%.0fs", Long.parseLong(JsonValues.text(each, "AgeMillis")) / MILLIS));
    }
    table.print(out());
    problems.forEach(this::show);
    failIf(!problems.isEmpty());
  }

  private static boolean is(Value object, String flag) {
    return JsonValues.text(object, flag).equals("true");
  }

  private void remove() {
    Response answer = client().delete(PATH + "/" + ApiClient.encode(remove));
    Value result = answer.json();
    List<String> unconfirmed =
        JsonValues.items(JsonValues.member(result, "Unconfirmed")).stream()
            .map(JsonValues::text)
            .toList();
    println(
        is(result, "Known")
            ? "Removed datacenter " + remove + "."
            : "This server knew no datacenter " + remove + ".");
    if (!unconfirmed.isEmpty()) {
      throw new ApiException(
          "These servers did not answer: "
              + String.join(", ", unconfirmed)
              + ". Repeat the command when they run.");
    }
  }
}
