package io.discovery.api.cluster;

import io.discovery.acl.Requirement;
import io.discovery.api.http.BodyProblems;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HashBlockingQuery;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpLimits;
import io.discovery.api.http.Permission;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.ResponseWriter;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.model.AgentJson.CoordinateJson;
import io.discovery.api.model.AgentJson.NodeCoordinateJson;
import io.discovery.api.parts.AgentParts;
import io.discovery.catalog.Command;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.registry.NodeCoordinate;
import io.discovery.document.Fields;
import io.discovery.document.Value;
import io.discovery.gossip.Member;
import io.discovery.gossip.coordinate.CoordinateSpace;
import io.discovery.gossip.message.Coordinate;
import io.discovery.serf.Tags;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * {@code /v1/coordinate}: network coordinates of the nodes. They change all the time, so no change
 * wakes a blocking query: it always waits for its whole wait time.
 */
public record CoordinateEndpoints(AgentParts agent) implements Endpoints {
  /** Any index but 0, which clients interpret as a failure. */
  private static final String INDEX = "1";

  private record Area(String datacenter, String areaId, List<NodeCoordinateJson> coordinates) {}

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/coordinate/", Route.Scope.CLUSTER)
        .get("nodes", Permission.NODE_READ, it -> read(it, ""), "Network coordinates of nodes.")
        .get("node/", Permission.NODE_READ, this::node, "Network coordinate of a node.")
        .in(Route.Scope.CLUSTER_BY_COMMANDS)
        .put(
            "update",
            Permission.NODE_WRITE,
            this::update,
            "Sets the coordinate of a node without an agent.")
        .in(Route.Scope.AGENT)
        .get(
            "datacenters",
            Permission.NODE_READ,
            this::datacenters,
            "Network coordinates of servers.");
  }

  private void node(HttpExchange exchange) {
    String name = exchange.tail("Missing node name");
    exchange.require(Requirement.read(Resource.NODE, name));
    read(exchange, name);
  }

  /** Reads the coordinate of one node, or of all if the name is empty. */
  private void read(HttpExchange exchange, String name) {
    Runnable read = () -> exchange.after(agent.coordinates(), all -> answer(exchange, all, name));
    Long seen = exchange.query().unsigned("index");
    if (seen == null || seen == 0) {
      read.run();
    } else {
      new HashBlockingQuery(exchange, _ -> {}, _ -> {}, () -> false, read).begin();
    }
  }

  private static void answer(HttpExchange exchange, Map<String, Coordinate> all, String name) {
    // All nodes are in the default segment, whose name is empty.
    boolean inSegment = exchange.query().text("segment").isEmpty();
    List<NodeCoordinateJson> shown =
        visible(
            exchange, all, node -> inSegment && (name.isEmpty() || node.equalsIgnoreCase(name)));
    if (shown.isEmpty() && !name.isEmpty()) {
      exchange.answer(ResponseContent.ABSENT);
    } else {
      exchange.response().putHeader(ResponseWriter.INDEX, INDEX);
      // As in Consul, a single node has the name as the client wrote it.
      exchange.json(
          name.isEmpty()
              ? shown
              : List.of(new NodeCoordinateJson(name, "", shown.getFirst().coord())));
    }
  }

  private static List<NodeCoordinateJson> visible(
      HttpExchange exchange, Map<String, Coordinate> all, Predicate<String> wanted) {
    return all.entrySet().stream()
        .filter(each -> wanted.test(each.getKey()))
        .filter(each -> exchange.shows(Requirement.read(Resource.NODE, each.getKey())))
        .map(each -> new NodeCoordinateJson(each.getKey(), "", CoordinateJson.of(each.getValue())))
        .toList();
  }

  /** The coordinates of the servers by datacenter; there is only one. */
  private void datacenters(HttpExchange exchange) {
    exchange.after(
        agent.gossip().coordinates(),
        found -> {
          Set<String> clients =
              agent.gossip().members().stream()
                  .filter(each -> Tags.serverAddress(each, agent.datacenter()).isEmpty())
                  .map(Member::name)
                  .collect(Collectors.toSet());
          List<NodeCoordinateJson> servers =
              visible(exchange, found, node -> !clients.contains(node));
          exchange.json(List.of(new Area(agent.datacenter(), "lan", servers)));
        });
  }

  /** Stores the coordinate of a node that has no agent. */
  private void update(HttpExchange exchange) {
    exchange.body(
        HttpLimits.BODY,
        body ->
            exchange.answerAfter(
                exchange.submit(agent.catalog(), BodyProblems.read(body, this::command))));
  }

  private Command command(Fields fields) {
    BodyProblems.requireDatacenter(fields.text("Datacenter", ""), agent.datacenter());
    String node = fields.text("Node", "");
    if (node.isEmpty()) {
      fields.refuse("Node", "is missing", "write the name of the node");
    }
    Fields of = fields.child("Coord");
    if (of == null) {
      fields.refuse("Coord", "is missing", "write the coordinate of the node");
      throw BodyProblems.of(fields.problems().all());
    }
    List<Double> vector =
        of.raw("Vec") instanceof Value.Arr list
            ? list.items().stream().map(CoordinateEndpoints::real).toList()
            : List.of();
    if (vector.size() != CoordinateSpace.DIMENSIONS
        || !vector.stream().allMatch(Double::isFinite)) {
      of.refuse(
          "Vec",
          "is an incompatible coordinate",
          "write " + CoordinateSpace.DIMENSIONS + " finite numbers");
    }
    return new Command.UpdateCoordinate(
        node,
        new NodeCoordinate(vector, real(of, "Error"), real(of, "Adjustment"), real(of, "Height")));
  }

  private static double real(Fields coordinate, String key) {
    Value value = coordinate.raw(key);
    double number = value == null ? 0 : real(value);
    if (!Double.isFinite(number)) {
      coordinate.refuse(key, "is not a finite number", "write a finite number");
    }
    return number;
  }

  /** The number, or NaN for any other value, which is then refused because it is not finite. */
  private static double real(Value value) {
    return value instanceof Value.Num number ? Double.parseDouble(number.digits()) : Double.NaN;
  }
}
