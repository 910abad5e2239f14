package io.discovery.cli.members;

import io.discovery.api.model.AgentJson.CoordinateJson;
import io.discovery.api.model.AgentJson.NodeCoordinateJson;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.FormatOption;
import io.discovery.gossip.coordinate.CoordinateSpace;
import io.discovery.gossip.message.Coordinate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code rtt}: estimated round trip time between two nodes. */
@Command(
    name = "rtt",
    description = {
      "Estimates the round trip time between two nodes.",
      "The estimate is based on their network coordinates. The second node defaults"
          + " to the agent's own node."
    })
public final class RttCommand extends ApiVerb {
  private static final double NANOS_PER_MILLI = 1e6;

  @Mixin private FormatOption format;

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
    String second = nodes.size() > 1 ? nodes.getLast() : client().self().config().nodeName();
    List<NodeCoordinateJson> known =
        client().get("/v1/coordinate/nodes").list(NodeCoordinateJson.class);
    long nanos = CoordinateSpace.nanosBetween(coordinate(known, first), coordinate(known, second));
    if (format.isJson()) {
      record Estimate(String from, String to, double roundTripMillis) {}
      format.printJson(new Estimate(first, second, nanos / NANOS_PER_MILLI));
      return;
    }
    println(
        String.format(
            Locale.ROOT,
            "Estimated %s <-> %s rtt: %.3f ms (using LAN coordinates)",
            first,
            second,
            nanos / NANOS_PER_MILLI));
  }

  private static Coordinate coordinate(List<NodeCoordinateJson> known, String node) {
    for (NodeCoordinateJson each : known) {
      CoordinateJson at = each.coord();
      if (at != null && each.node().equals(node)) {
        double[] vector = at.vec().stream().mapToDouble(Double::doubleValue).toArray();
        return new Coordinate(vector, at.error(), at.adjustment(), at.height());
      }
    }
    throw new ApiException("Could not find a coordinate for node \"" + node + "\"");
  }
}
