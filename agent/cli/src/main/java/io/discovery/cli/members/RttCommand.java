package io.discovery.cli.members;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.JsonValues;
import io.discovery.document.Value;
import io.discovery.gossip.coordinate.CoordinateSpace;
import io.discovery.gossip.message.Coordinate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code rtt}: estimated round trip time between two nodes. */
@Command(
    name = "rtt",
    description = {
      "Estimates the round trip time between two nodes.",
      "The estimate is based on their network coordinates. The default for the second node is that"
          + " of the agent."
    })
public final class RttCommand extends ApiVerb {
  private static final double NANOS_PER_MILLI = 1e6;

  @Parameters(
      arity = "0..*",
      paramLabel = "NODE [NODE]",
      hideParamSyntax = true,
      description = "Names of one or two nodes.")
  private List<String> nodes = new ArrayList<>();

  @Override
  protected void run() {
    if (nodes.isEmpty() || nodes.size() > 2) {
      throw usageError("One or two node names must be specified.");
    }
    String first = nodes.getFirst();
    String second = nodes.size() > 1 ? nodes.getLast() : nodeOf(client());
    List<Value> known = JsonValues.items(client().get("/v1/coordinate/nodes").json());
    long nanos = CoordinateSpace.nanosBetween(coordinate(known, first), coordinate(known, second));
    println(
        String.format(
            Locale.ROOT,
            "Estimated %s <-> %s rtt: %.3f ms (using LAN coordinates)",
            first,
            second,
            nanos / NANOS_PER_MILLI));
  }

  private static String nodeOf(ApiClient client) {
    Value config = JsonValues.member(client.get("/v1/agent/self").json(), "Config");
    return config == null ? "" : JsonValues.text(config, "NodeName");
  }

  private static Coordinate coordinate(List<Value> known, String node) {
    for (Value each : known) {
      Value coordinate = JsonValues.member(each, "Coord");
      if (coordinate != null && JsonValues.text(each, "Node").equals(node)) {
        return new Coordinate(
            JsonValues.items(JsonValues.member(coordinate, "Vec")).stream()
                .mapToDouble(dimension -> Double.parseDouble(JsonValues.text(dimension)))
                .toArray(),
            number(coordinate, "Error"),
            number(coordinate, "Adjustment"),
            number(coordinate, "Height"));
      }
    }
    throw new ApiException("Could not find a coordinate for node \"" + node + "\"");
  }

  private static double number(Value coordinate, String name) {
    return Double.parseDouble(JsonValues.text(coordinate, name));
  }
}
