package io.discovery.acceptance.differential;

import static io.discovery.acceptance.differential.Shape.literals;
import static io.discovery.acceptance.differential.Shape.member;
import static io.discovery.acceptance.differential.Shape.struct;
import static io.discovery.acceptance.differential.Shape.text;

import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Updates and reads of coordinates. Consul stores updates only every five seconds, so few cases
 * wait for that, and the others update a node that does not exist.
 */
final class CoordinateCases implements Cases {
  private static final String UPDATE = "/v1/coordinate/update";
  private static final String MARKER = "marker";
  private static final int STORED_PERCENT = 3;
  private static final int STORED_NODES = 8;

  /** Stands for the name of the node in a body. */
  private static final String NODE = "ghost";

  private static final Shape REAL =
      literals("0", "0.25", "1.5", "-0.001", "2", "1e-7", "1E21", "0.1234567890123456789");

  private static final Shape BODY =
      struct(
          member("Datacenter", 15, text("home", "home", "home", "paris")),
          member("Node", 98, text(NODE)),
          member("Segment", 20, text("", "", "", "alpha")),
          member(
              "Coord",
              100,
              struct(
                  member(
                      "Vec",
                      98,
                      literals(
                          "[]",
                          "[0,0,0,0,0,0,0,0]",
                          "[0.001,-0.002,0,0,0,0,0,1e-9]",
                          "[1,2,3,4,5,6,7,8]",
                          "[0.5,0,0,0,0,0,0,0]",
                          "[0,0,0,0,0,0,0,null]",
                          "[0,0,0,0,0,0,0,1e999]",
                          "[1,2,3]")),
                  member("Error", 80, REAL),
                  member("Adjustment", 80, REAL),
                  member("Height", 80, REAL))),
          member("Token", 5, text("secret")));

  private int waits;

  @Override
  public void prepare(Peers peers) throws IOException {
    register(peers, MARKER);
    // No two distances are equal, so that the order by distance is the same on both servers.
    int position = 1;
    for (String node : PreparedQueryCases.NODES) {
      locate(peers, node, position);
      position *= 2;
    }
    awaitUpdates(peers);
  }

  private static void register(Peers peers, String node) throws IOException {
    QueryCases.store(
        peers, "/v1/catalog/register", "{'Node': '%s', 'Address': '192.0.2.99'}".formatted(node));
  }

  private static void locate(Peers peers, String node, int position) throws IOException {
    QueryCases.store(
        peers,
        UPDATE,
        "{'Node': '%s', 'Coord': {'Vec': [%d,0,0,0,0,0,0,0], 'Error': 0.5, 'Height': 0.001}}"
            .formatted(node, position));
  }

  /** The earlier updates are stored no later than that of the marker. */
  private void awaitUpdates(Peers peers) throws IOException {
    int position = ++waits;
    locate(peers, MARKER, position);
    for (Peers.Peer each : peers.both()) {
      Eventually.awaitTrue(
          "the coordinates are stored",
          () ->
              each.http()
                      .json("/v1/coordinate/node/" + MARKER)
                      .get(0)
                      .get("Coord")
                      .get("Vec")
                      .get(0)
                      .number()
                  == position);
    }
  }

  @Override
  public void run(Peers peers, Case current) throws IOException {
    if (current.chance(STORED_PERCENT)) {
      store(peers, current);
    } else if (current.chance(60)) {
      boolean _ = update(peers, current, NODE);
    } else {
      read(peers, current);
    }
  }

  /** Returns whether both servers have accepted it. */
  private static boolean update(Peers peers, Case current, String node) throws IOException {
    String body = BODY.generate(current).replace(NODE, node);
    Json parsed = Json.of(body);
    // Without a coordinate, Consul's handler fails and gives no answer to compare.
    if (parsed.names().stream()
        .noneMatch(name -> name.equalsIgnoreCase("Coord") && parsed.get(name).value() != null)) {
      return false;
    }
    if (!body.contains(node)) {
      current.trait("no node");
    }
    current.request("PUT " + UPDATE);
    return current.exchange(peers, "PUT", UPDATE, body).succeeded();
  }

  private void store(Peers peers, Case current) throws IOException {
    List<String> accepted = new ArrayList<>();
    for (int i = 0; i < STORED_NODES; i++) {
      register(peers, "stored" + i);
      if (update(peers, current, current.oneOf("stored", "stored", "STORED") + i)) {
        accepted.add("stored" + i);
      }
    }
    awaitUpdates(peers);
    current.request("GET /v1/coordinate/node/NODE");
    for (String node : accepted) {
      get(peers, current, "node/" + node);
    }
    for (int i = 0; i < STORED_NODES; i++) {
      QueryCases.store(peers, "/v1/catalog/deregister", "{'Node': 'stored" + i + "'}");
    }
  }

  private static void read(Peers peers, Case current) throws IOException {
    String options =
        current.oneOf(
            "",
            "",
            "?segment=",
            "?segment=alpha",
            "?stale",
            "?consistent",
            "?stale&consistent",
            "?dc=home",
            "?index=x",
            "?index=1&wait=1ms",
            "?wait=x");
    current.trait(options);
    if (current.chance(10)) {
      current.request("GET /v1/coordinate/datacenters");
      current.exchange(peers, "GET", "/v1/coordinate/datacenters", "");
    } else if (current.chance(60)) {
      current.request("GET /v1/coordinate/node/NODE");
      String node = current.oneOf("a", "b", "C", "absent", "a/", "");
      if (node.isEmpty()) {
        current.trait("no node");
      }
      get(peers, current, "node/" + node + options);
    } else {
      current.request("GET /v1/coordinate/nodes");
      get(peers, current, "nodes" + options);
    }
  }

  private static void get(Peers peers, Case current, String path) throws IOException {
    Case.Replies replies = current.send(peers, "GET", "/v1/coordinate/" + path, "");
    if (replies.succeeded()) {
      current.compare("", comparable(replies.consul()), comparable(replies.ours()));
    } else {
      current.compare(replies);
    }
  }

  /** Consul's server reports its own coordinate some time after its start, so it is left out. */
  private static Json comparable(Http.Reply reply) {
    return new Json(
        reply.json().elements().stream()
            .filter(each -> !each.get("Node").text().equals(Peers.NODE))
            .map(CoordinateCases::withReals)
            .toList());
  }

  /** {@code 1} and {@code 1.0} are the same number. */
  private static @Nullable Object withReals(Json json) {
    if (json.value() instanceof Map) {
      Map<String, @Nullable Object> members = new LinkedHashMap<>();
      json.names().forEach(name -> members.put(name, withReals(json.get(name))));
      return members;
    }
    if (json.value() instanceof List) {
      return json.elements().stream().map(CoordinateCases::withReals).toList();
    }
    return json.value() instanceof Number number ? number.doubleValue() : json.value();
  }
}
