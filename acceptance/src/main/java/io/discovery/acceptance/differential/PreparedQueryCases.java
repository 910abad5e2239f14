package io.discovery.acceptance.differential;

import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Creates one or two prepared queries, changes, reads and executes them, and deletes them. */
final class PreparedQueryCases implements Cases {
  /** The nodes of the instances. Each has a coordinate. */
  static final List<String> NODES = List.of("a", "b", "c", "d", "e");

  /** Stand for the ids that the servers generate. */
  private static final List<String> IDS =
      List.of("f1257aaa-0000-4000-8000-000000000000", "5ec02daa-0000-4000-8000-000000000000");

  private static final List<String> NAMES =
      List.of(
          "geo-web",
          "geo-web-v1",
          "geo-web-primary",
          "geo-db",
          "geo-",
          "GEO-WEB-V2",
          "geo.web",
          "site",
          "web",
          "_web._tcp");

  /** For each server, its own ids by their placeholders. */
  private final Map<Peers.Peer, Map<String, String>> ids = new HashMap<>();

  @Override
  public void prepare(Peers peers) throws IOException {
    register(peers, "a", "r1", "web", "'v1', 'Primary'", "blue", "alive", "passing");
    register(peers, "b", "r1", "web", "'v1'", "green", "load", "warning");
    register(peers, "c", "r2", "web", "'v2'", "blue", "alive", "passing");
    register(peers, "d", "r2", "web", "'v2', '!v1'", "", "disk", "critical");
    register(peers, "e", "", "web", "", "blue", "alive", "passing");
    register(peers, "a", "r1", "db", "'primary'", "blue", "disk", "critical");
    register(peers, "c", "r2", "db", "''", "green", "load", "warning");
    QueryCases.store(
        peers,
        "/v1/catalog/register",
        "{'Node': 'e', 'SkipNodeUpdate': true, 'Address': '192.0.2.5', 'Check': {'CheckID':"
            + " '_node_maintenance', 'Name': 'm', 'Status': 'critical'}}");
    for (Peers.Peer each : peers.both()) {
      Http.Reply session = each.http().put("/v1/session/create", "{}").requireSuccess();
      ids.put(each, new HashMap<>(Map.of(QueryShapes.SESSION, session.json().get("ID").text())));
    }
  }

  private static void register(
      Peers peers,
      String node,
      String rack,
      String service,
      String tags,
      String color,
      String check,
      String status)
      throws IOException {
    QueryCases.store(
        peers,
        "/v1/catalog/register",
        """
        {'Node': '%s', 'Address': '192.0.2.%d', 'NodeMeta': {'rack': '%s'},
         'Service': {'Service': '%s', 'Port': 80, 'Tags': [%s], 'Meta': {'color': '%s'}},
         'Check': {'CheckID': '%s', 'Name': 'c', 'ServiceID': '%4$s', 'Status': '%s'}}
        """
            .formatted(node, NODES.indexOf(node) + 1, rack, service, tags, color, check, status));
  }

  @Override
  public void run(Peers peers, Case current) throws IOException {
    if (create(peers, current, IDS.getFirst())
        && (!current.chance(20) || create(peers, current, IDS.getLast()))
        && change(peers, current)) {
      read(peers, current);
      for (int i = 0; i < 2; i++) {
        execute(peers, current);
      }
    }
    for (Peers.Peer each : peers.both()) {
      for (Json left : each.http().json("/v1/query").elements()) {
        each.http().delete("/v1/query/" + left.get("ID").text()).requireSuccess();
      }
      own(each).keySet().removeAll(IDS);
    }
  }

  private Map<String, String> own(Peers.Peer peer) {
    return ids.computeIfAbsent(peer, _ -> new HashMap<>());
  }

  private static String body(Case current) {
    return (current.chance(45) ? QueryShapes.TEMPLATE : QueryShapes.PLAIN).generate(current);
  }

  /** Returns whether both servers have stored it. */
  private boolean create(Peers peers, Case current, String placeholder) throws IOException {
    current.request("POST /v1/query");
    Case.Replies replies = send(peers, current, "POST", "/v1/query", body(current));
    if (!replies.succeeded()) {
      current.compare(replies);
      return false;
    }
    own(peers.consul()).put(placeholder, replies.consul().json().get("ID").text());
    own(peers.ours()).put(placeholder, replies.ours().json().get("ID").text());
    return true;
  }

  /** Returns whether both servers still have the same queries. */
  private boolean change(Peers peers, Case current) throws IOException {
    if (!current.chance(25)) {
      return true;
    }
    String method = current.chance(70) ? "PUT" : "DELETE";
    current.request(method + " /v1/query/ID");
    String body = method.equals("PUT") && current.chance(95) ? body(current) : "";
    Case.Replies replies = send(peers, current, method, "/v1/query/" + id(current), body);
    current.compare(replies);
    return (replies.consul().status() == 200) == (replies.ours().status() == 200);
  }

  private static String id(Case current) {
    String id = IDS.getFirst();
    return current.chance(85)
        ? id
        : current.oneOf(id.toUpperCase(Locale.ROOT), QueryShapes.UNKNOWN, "site", "");
  }

  private void read(Peers peers, Case current) throws IOException {
    String options = current.oneOf("", "", "?stale", "?consistent", "?dc=home");
    if (current.chance(60)) {
      current.request("GET /v1/query/ID");
      current.compare(send(peers, current, "GET", "/v1/query/" + id(current) + options, ""));
      return;
    }
    current.request("GET /v1/query");
    Case.Replies all = send(peers, current, "GET", "/v1/query" + options, "");
    current.compare("", sorted(all.consul().json(), "ID"), sorted(all.ours().json(), "ID"));
  }

  private void execute(Peers peers, Case current) throws IOException {
    String name = name(peers, current);
    String limit =
        current.chance(25)
            ? current.oneOf("1", "1", "2", "0", "-1", "+1", "x", "1.5", "3000000000")
            : "";
    String near = current.chance(20) ? current.oneOf("a", "b", "D", "absent", "_agent", "_ip") : "";
    String option =
        current.chance(25)
            ? current.oneOf(
                "stale",
                "consistent",
                "stale&consistent",
                "connect=true",
                "connect=0",
                "connect",
                "connect=x",
                "dc=home",
                "index=1&wait=1ms")
            : "";
    current.trait("?" + option);
    String parameters = "?limit=" + limit.replace("+", "%2B") + "&near=" + near + "&" + option;
    current.request("GET /v1/query/NAME/explain");
    Case.Replies explained =
        send(peers, current, "GET", "/v1/query/" + name + "/explain" + parameters, "");
    current.compare(explained);
    current.request("GET /v1/query/NAME/execute");
    Case.Replies executed =
        send(peers, current, "GET", "/v1/query/" + name + "/execute" + parameters, "");
    if (!executed.succeeded() || !explained.succeeded()) {
      current.compare(executed);
      return;
    }
    String from =
        near.isEmpty()
            ? explained.consul().json().get("Query").get("Service").get("Near").text()
            : near;
    boolean ordered = NODES.contains(from.toLowerCase(Locale.ROOT));
    current.trait("near=" + from);
    current.compare(
        "", result(executed.consul(), ordered, limit), result(executed.ours(), ordered, limit));
  }

  /** Mostly a name that a stored query answers. */
  private String name(Peers peers, Case current) throws IOException {
    if (current.chance(15)) {
      return id(current);
    }
    String name = current.oneOf(NAMES);
    String id = own(peers.consul()).getOrDefault(IDS.getFirst(), "");
    Http.Reply stored = peers.consul().http().get("/v1/query/" + id);
    if (stored.status() == 200) {
      Json query = stored.json().get(0);
      String own = query.get("Name").text();
      boolean template = !query.get("Template").get("Type").text().isEmpty();
      if (current.chance(80) && !own.isEmpty()) {
        name =
            own + (template ? current.oneOf("web", "web-v1", "web-primary", "db", "-v2", "") : "");
      }
      if (template && !name.startsWith(own)) {
        current.trait("prefix in another case");
      }
    }
    return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20").replace("%2F", "/");
  }

  /** Without a distance the order is random, and so is which instances a limit leaves. */
  private static Json result(Http.Reply reply, boolean ordered, String limit) {
    Json json = reply.json();
    Map<String, Object> members = new LinkedHashMap<>();
    json.names().forEach(name -> members.put(name, json.get(name).value()));
    if (!ordered) {
      Json nodes = json.get("Nodes");
      boolean limited = List.of("1", "+1", "2").contains(limit);
      members.put(
          "Nodes", limited ? nodes.elements().size() : sorted(nodes, "Node", "Node").value());
    }
    return new Json(members);
  }

  private static Json sorted(Json list, String... path) {
    List<Json> elements = new ArrayList<>(list.elements());
    elements.sort(
        Comparator.comparing(element -> {
          Json key = element;
          for (String name : path) {
            key = key.get(name);
          }
          return key.text();
        }));
    return list.value() instanceof List
        ? new Json(elements.stream().map(Json::value).toList())
        : list;
  }

  private Case.Replies send(Peers peers, Case current, String method, String path, String body)
      throws IOException {
    current.input((method + " " + path + " " + body).strip());
    return new Case.Replies(
        send(peers.consul(), method, path, body), send(peers.ours(), method, path, body));
  }

  /** Replaces the placeholders by the server's ids in the request, and back in the answer. */
  private Http.Reply send(Peers.Peer peer, String method, String path, String body)
      throws IOException {
    String target = path;
    String content = body;
    for (Map.Entry<String, String> id : own(peer).entrySet()) {
      target =
          target
              .replace(id.getKey(), id.getValue())
              .replace(
                  id.getKey().toUpperCase(Locale.ROOT), id.getValue().toUpperCase(Locale.ROOT));
      content = content.replace(id.getKey(), id.getValue());
    }
    Http.Reply reply = peer.http().send(method, target, content);
    String answer = reply.body();
    for (Map.Entry<String, String> id : own(peer).entrySet()) {
      answer =
          answer
              .replace(id.getValue(), id.getKey())
              .replace(id.getValue().toUpperCase(Locale.ROOT), id.getKey());
    }
    return new Http.Reply(reply.status(), answer, reply.headers());
  }
}
