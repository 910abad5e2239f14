package io.discovery.acceptance.differential;

import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Paths, methods and parameters of reads of the catalog, health, status and the agent. */
final class ReadCases implements Cases {
  private static final List<String> NONE = List.of("");
  private static final List<String> SERVICES =
      List.of(
          "web", "web", "web", "WEB", "db", "cache", "mixed", "a/b", "sp ace", "café", "CAFÉ",
          "none");
  private static final List<String> NODES =
      List.of(
          "db1",
          "db1",
          "DB1",
          "app",
          "web-2.example",
          "bare",
          Peers.NODE,
          "none",
          ReadCatalog.NODE_ID,
          ReadCatalog.NODE_ID.toUpperCase(Locale.ROOT),
          "40e4a748");
  private static final List<String> STATES =
      List.of(
          "any",
          "any",
          "passing",
          "warning",
          "critical",
          "critical",
          "Passing",
          "unknown",
          "maintenance",
          "ANY",
          "failing");
  private static final List<String> LOCAL_IDS = List.of("web-a", "web-b", "cache", "WEB-A", "web");

  /**
   * @param names what may follow the path
   * @param members the compared members of the answer or of its elements, if the others describe
   *     the product and its machine
   */
  private record Route(String path, List<String> names, List<String> members) {
    Route(String path, List<String> names) {
      this(path, names, List.of());
    }
  }

  private static final List<Route> ROUTES =
      List.of(
          new Route("catalog/datacenters", NONE),
          new Route("catalog/nodes", NONE),
          new Route("catalog/services", NONE),
          new Route("catalog/service/", SERVICES),
          new Route("catalog/node/", NODES),
          new Route("catalog/node-services/", NODES),
          new Route("catalog/connect/", SERVICES),
          new Route("catalog/gateway-services/", SERVICES),
          new Route("health/node/", NODES),
          new Route("health/checks/", SERVICES),
          new Route("health/state/", STATES),
          new Route("health/service/", SERVICES),
          new Route("health/service/", SERVICES),
          new Route("health/service/", SERVICES),
          new Route("health/connect/", SERVICES),
          new Route("health/ingress/", SERVICES),
          new Route("status/leader", NONE),
          new Route("status/peers", NONE),
          new Route("agent/services", NONE),
          new Route("agent/checks", NONE),
          new Route("agent/service/", LOCAL_IDS),
          new Route("agent/health/service/id/", LOCAL_IDS),
          new Route("agent/health/service/name/", List.of("web", "cache", "WEB", "none")),
          new Route("agent/members", NONE, List.of("Name", "Addr", "Status")),
          new Route(
              "agent/self",
              NONE,
              List.of(
                  "Config.Datacenter",
                  "Config.NodeName",
                  "Config.NodeID",
                  "Config.Server",
                  "Member.Name",
                  "Member.Addr",
                  "Member.Status",
                  "Member.Tags.dc",
                  "Member.Tags.role")));

  private static final String BLOCKING = "index=.*&wait=.*";

  /** No combination blocks for long: every index but 0 and 1 comes with a short wait. */
  private static final List<List<String>> PARAMETERS =
      List.of(
          List.of("passing", "passing=1", "passing=true", "passing=false", "passing=", "passing=F"),
          List.of(
              "tag=v1", "tag=V2", "tag=metrics", "tag=v1&tag=v2", "tag=", "tag=a+b", "tag=a%2Bb"),
          List.of("tag=none", "tag=CAF%C3%89", "tag=a%3Db%26c", "tag=v1,v2", "Tag=v1", "t%61g=v1"),
          List.of(
              "node-meta=os:linux",
              "node-meta=rack:r1&node-meta=os:bsd",
              "node-meta=rack:R1",
              "node-meta=os:linux&node-meta=os:bsd",
              "node-meta=blank:",
              "node-meta=blank",
              "node-meta=url:http://db1:80",
              "node-meta=OS:linux",
              "node-meta=",
              "node-meta=:x"),
          List.of(
              "near=_agent", "near=db1", "near=app", "near=DB1", "near=bare", "near=none", "near="),
          List.of("dc=home", "dc=home", "dc=", "dc=home&dc=mars", "datacenter=home"),
          List.of("stale", "stale=", "stale=false", "consistent", "consistent=1", "leader"),
          List.of("cached", "max_stale=5s", "max_stale=0", "max_stale=-1s", "max_stale="),
          List.of("index=0", "index=", "wait=1m30s", "wait=0", "wait=", "index=1&wait=1ms"),
          List.of("index=99999&wait=1ms", "index=18446744073709551615&wait=1000us", "wait=-1s"),
          List.of("wait=9223372036854ms", "wait=%2B.5h", "hash=0123", "filter=", "token="),
          List.of("pretty", "pretty=false", "format=text", "format=json", "unheard=1", "", "=x"),
          List.of("ns=", "partition=", "peer=", "partition=default", "merge-central-config"));

  /** One of the servers refuses each of these, at least on some routes. */
  private static final List<String> DOUBTFUL =
      List.of(
          "passing=yes",
          "dc=mars",
          "dc=HOME",
          "datacenter=mars",
          "index=-1",
          "index=x",
          "index=1.0",
          "index=18446744073709551616",
          "wait=x",
          "wait=5",
          "wait=1d",
          "max_stale=x",
          "ns=team",
          "ns=default",
          "partition=team",
          "peer=paris",
          "sameness-group=all",
          "stale&consistent",
          "cached&consistent",
          "filter=Unheard+is+empty");

  private static final List<String> COMPARED_HEADERS =
      List.of(
          "Content-Type",
          "Allow",
          "X-Consul-KnownLeader",
          "X-Consul-Effective-Consistency",
          "X-Consul-Reason");
  private static final List<String> PRESENT_HEADERS =
      List.of("X-Consul-Index", "X-Consul-LastContact", "X-Consul-ContentHash", "X-Cache");

  /** What the servers' own service and {@code /v1/status} have of each one's port. */
  private final List<Pattern> serverPorts = new ArrayList<>();

  @Override
  public void prepare(Peers peers) throws IOException {
    ReadCatalog.store(peers);
    ReadCatalog.locate(peers);
    for (Peers.Peer each : peers.both()) {
      String leader = each.http().get("/v1/status/leader").json().text();
      serverPorts.add(
          Pattern.compile(
              "(?<=Port\": ?|127\\.0\\.0\\.1:)" + leader.replaceFirst(".*:", "") + "\\b"));
    }
  }

  @Override
  public void run(Peers peers, Case current) throws IOException {
    Route route = current.oneOf(ROUTES);
    String method =
        current.chance(4) ? current.oneOf("HEAD", "OPTIONS", "POST", "PUT", "DELETE") : "GET";
    String target = path(route, current) + query(current);
    if (route.path().equals("health/ingress/")) {
      // Consul caches the gateways and the instances of a service under one key, so this request
      // would change its answers in other cases.
      target = target.replace("cached", "leader");
    }
    current.request(method + " /v1/" + route.path());
    current.generatedMembers("ContentHash");
    Case.Replies replies = current.send(peers, method, target, "");
    Http.Reply consul = withoutPort(replies.consul(), serverPorts.getFirst());
    Http.Reply ours = withoutPort(replies.ours(), serverPorts.getLast());
    if (consul.status() != ours.status()) {
      current.compare(new Case.Replies(consul, ours));
    } else if (consul.status() == 301) {
      current.compare("Location", header(consul, "Location"), header(ours, "Location"));
    } else if (consul.status() == 405) {
      current.compare("Allow", header(consul, "Allow"), header(ours, "Allow"));
    } else if (consul.status() == 200 || !header(consul, "X-Consul-Reason").equals("absent")) {
      compareHeaders(consul, ours, current);
      compareBodies(route, target, new Case.Replies(consul, ours), current);
    }
  }

  private static String path(Route route, Case current) {
    String name = current.oneOf(route.names());
    current.trait("name " + name);
    String path = "/v1/" + route.path() + ReadCatalog.encoded(name);
    if (!current.chance(12)) {
      return current.chance(50) ? path.replace("%2F", "/") : path;
    }
    Map<String, String> variants = new LinkedHashMap<>();
    variants.put("trailing slash", path + "/");
    variants.put("further segment", path + "/x");
    variants.put("no name", "/v1/" + route.path());
    variants.put("no last slash", "/v1/" + route.path().replaceFirst("/$", ""));
    variants.put("double slash", path.replace("/v1/", "/v1//"));
    variants.put("dot segments", path.replace("/v1/", "/v1/./x/../"));
    variants.put("upper case", path.toUpperCase(Locale.ROOT));
    variants.put("escaped letters", path.replace("e", "%65"));
    variants.put("escaped slash", path.replace("/v1/", "/v1%2F"));
    variants.put("plus", path.replace("%20", "+"));
    variants.put("control character", path + "%0A");
    String variant = current.oneOf(List.copyOf(variants.keySet()));
    current.trait(variant + ", name " + name);
    return variants.getOrDefault(variant, path);
  }

  private static String query(Case current) {
    StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
    List<String> chosen = new ArrayList<>();
    for (List<String> group : PARAMETERS) {
      if (current.chance(14)) {
        chosen.add(current.oneOf(group));
      }
    }
    if (current.chance(8)) {
      chosen.add(current.oneOf(DOUBTFUL));
    }
    // Consul fails if the wait ends before it has filled its cache, which depends on timing.
    if (chosen.stream().anyMatch(each -> each.matches(BLOCKING))) {
      chosen.remove("cached");
    }
    // The first value of a parameter counts, and it must not be a long wait.
    chosen.sort(Comparator.comparing(each -> !each.matches(BLOCKING)));
    for (String each : chosen) {
      query.add(each);
      List.of(each.split("&", -1)).forEach(current::trait);
    }
    return query.toString();
  }

  private static Http.Reply withoutPort(Http.Reply reply, Pattern port) {
    return new Http.Reply(
        reply.status(), port.matcher(reply.body()).replaceAll("8300"), reply.headers());
  }

  private static String header(Http.Reply reply, String name) {
    return reply.headers().firstValue(name).orElse("absent");
  }

  private static void compareHeaders(Http.Reply consul, Http.Reply ours, Case current) {
    for (String name : COMPARED_HEADERS) {
      current.compare(name, header(consul, name), header(ours, name));
    }
    for (String name : PRESENT_HEADERS) {
      current.compare(name, presence(consul, name), presence(ours, name));
    }
  }

  private static String presence(Http.Reply reply, String header) {
    return reply.headers().firstValue(header).isPresent() ? "present" : "absent";
  }

  private static void compareBodies(Route route, String target, Case.Replies both, Case current) {
    String consul = both.consul().body();
    String ours = both.ours().body();
    if (!consul.matches("(?s)[\\[{].*") || !ours.matches("(?s)[\\[{].*")) {
      current.compare("body", consul, ours);
      return;
    }
    current.compare("indentation", indentation(consul), indentation(ours));
    Json first = members(route, Json.of(consul));
    Json second = members(route, Json.of(ours));
    current.compare("", new Json(sorted(first)), new Json(sorted(second)));
    // Consul takes some lists from Go's maps, and ?passing moves the last instance into each gap.
    boolean ordered =
        !route.path().equals("catalog/services")
            && !route.path().startsWith("agent/health/")
            && !(route.path().equals("health/service/") && target.contains("passing"));
    if (ordered) {
      current.compare("order", order(first), order(second));
    }
  }

  private static String indentation(String json) {
    return json.endsWith("\n") + " " + json.contains("\n    ");
  }

  private static Json members(Route route, Json answer) {
    if (route.members().isEmpty()) {
      return answer;
    }
    Map<String, String> members = new LinkedHashMap<>();
    for (Json object : answer.names().isEmpty() ? answer.elements() : List.of(answer)) {
      for (String path : route.members()) {
        Json value = object;
        for (String name : path.split("\\.", -1)) {
          value = value.get(name);
        }
        members.merge(path, value.text(), String::concat);
      }
    }
    return new Json(members);
  }

  private static @Nullable Object sorted(Json json) {
    if (json.value() instanceof List) {
      return json.elements().stream()
          .sorted(Comparator.comparing(FilterCases::identity))
          .map(ReadCases::sorted)
          .toList();
    }
    Map<String, @Nullable Object> members = new LinkedHashMap<>();
    json.names().forEach(name -> members.put(name, sorted(json.get(name))));
    return json.value() instanceof Map ? members : json.value();
  }

  /** The elements of all lists, in their order. */
  private static String order(Json json) {
    StringBuilder order = new StringBuilder();
    for (Json each : json.elements()) {
      order.append(FilterCases.identity(each)).append(' ').append(order(each));
    }
    json.names().stream().sorted().forEach(name -> order.append(order(json.get(name))));
    return order.toString();
  }
}
