package io.discovery.api;

import io.discovery.acl.Requirement;
import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.AclRule.Resource;
import io.discovery.gossip.Member;
import io.discovery.gossip.message.Coordinate;
import io.discovery.serf.Gossip;
import io.discovery.serf.Tags;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * {@code /v1/coordinate}: network coordinates of the nodes. They change all the time, so no change
 * wakes a blocking query: it always waits for its whole wait time.
 */
final class CoordinateEndpoints {
  /** Any index but 0, which clients interpret as a failure. */
  private static final String INDEX = "1";

  private final NodeCoordinates coordinates;
  private final Gossip gossip;
  private final CatalogAccess catalog;
  private final String datacenter;

  CoordinateEndpoints(Gossip gossip, CatalogAccess catalog, String datacenter) {
    this.coordinates = new NodeCoordinates(gossip, catalog);
    this.gossip = gossip;
    this.catalog = catalog;
    this.datacenter = datacenter;
  }

  /** Stores the coordinate of a node that has no agent. */
  void update(HttpExchange exchange) {
    exchange.body(
        HttpLimits.BODY,
        body ->
            exchange.after(
                exchange.submit(catalog, new CoordinateBody(datacenter).read(body)),
                _ -> exchange.answer(ResponseContent.EMPTY)));
  }

  void nodes(HttpExchange exchange) {
    afterWait(exchange, () -> answer(exchange, ""));
  }

  void node(HttpExchange exchange) {
    String name = exchange.tail("Missing node name");
    afterWait(exchange, () -> answer(exchange, name));
  }

  private void answer(HttpExchange exchange, String name) {
    exchange.after(
        coordinates.known(),
        found -> {
          SortedMap<String, Coordinate> shown = visible(exchange, found);
          if (!name.isEmpty()) {
            shown.keySet().retainAll(Set.of(name));
            if (shown.isEmpty()) {
              exchange.answer(ResponseContent.ABSENT);
              return;
            }
          }
          exchange.response().putHeader(ResponseWriter.INDEX, INDEX);
          JsonText out = exchange.json();
          write(out, shown);
          exchange.answer(ResponseContent.json(out));
        });
  }

  private static SortedMap<String, Coordinate> visible(
      HttpExchange exchange, SortedMap<String, Coordinate> all) {
    SortedMap<String, Coordinate> shown = new TreeMap<>(all);
    shown.keySet().removeIf(node -> !exchange.shows(Requirement.read(Resource.NODE, node)));
    return shown;
  }

  private static void afterWait(HttpExchange exchange, HttpExchange.Step then) {
    Long seen = exchange.query().unsigned("index");
    if (seen == null || seen == 0) {
      exchange.guarded(then);
      return;
    }
    Duration wait = ReadOptions.waitOf(exchange.query().text("wait"));
    long timer = exchange.later(wait, () -> exchange.reauthenticated(then));
    exchange.response().onClose(() -> exchange.cancel(timer));
  }

  /** The coordinates of the servers by datacenter; there is only one. */
  void datacenters(HttpExchange exchange) {
    exchange.after(
        gossip.coordinates(),
        found -> {
          SortedMap<String, Coordinate> servers = visible(exchange, found);
          for (Member each : gossip.members()) {
            if (Tags.serverAddress(each, datacenter).isEmpty()) {
              servers.remove(each.name());
            }
          }
          JsonText out = exchange.json().list().object();
          out.text("Datacenter", datacenter).text("AreaID", "lan").name("Coordinates");
          write(out, servers);
          exchange.answer(ResponseContent.json(out.end().endList()));
        });
  }

  private static void write(JsonText out, SortedMap<String, Coordinate> coordinates)
      throws IOException {
    out.list();
    for (Map.Entry<String, Coordinate> each : coordinates.entrySet()) {
      out.object().text("Node", each.getKey()).text("Segment", "").name("Coord");
      write(out, each.getValue());
      out.end();
    }
    out.endList();
  }

  static void write(JsonText out, Coordinate coordinate) throws IOException {
    out.object().name("Vec").list();
    for (double dimension : coordinate.vector()) {
      out.real(dimension);
    }
    out.endList().name("Error").real(coordinate.error());
    out.name("Adjustment").real(coordinate.adjustment());
    out.name("Height").real(coordinate.height()).end();
  }
}
