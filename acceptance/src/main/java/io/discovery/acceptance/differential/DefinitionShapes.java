package io.discovery.acceptance.differential;

import static io.discovery.acceptance.differential.Shape.flag;
import static io.discovery.acceptance.differential.Shape.list;
import static io.discovery.acceptance.differential.Shape.literals;
import static io.discovery.acceptance.differential.Shape.map;
import static io.discovery.acceptance.differential.Shape.member;
import static io.discovery.acceptance.differential.Shape.number;
import static io.discovery.acceptance.differential.Shape.struct;
import static io.discovery.acceptance.differential.Shape.text;

import io.discovery.acceptance.Json;
import io.discovery.freeports.Ports;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * Generates Consul's {@code ServiceDefinition}, {@code CheckDefinition} and {@code CheckType} as
 * JSON, for requests or for files. In ids, {@code #} stands for a number that no other case uses.
 *
 * <p>The targets of checks are never varied: a check can only reach a closed port of the loopback.
 */
final class DefinitionShapes {
  /** How much more frequent a usual value is than an unusual one. */
  private static final int USUAL = 20;

  private static final String LONG_NAME = "long".repeat(70);

  private final boolean file;
  private final String target = "127.0.0.1:" + Ports.free();

  /**
   * @param file whether keys have the spelling of files
   */
  DefinitionShapes(boolean file) {
    this.file = file;
  }

  /** Returns a service with its checks. */
  String service(Case current) {
    List<String> parts = new ArrayList<>();
    parts.add(identity(current, "Name", "web#", "web#", "db#", "My_Web.#"));
    parts.add(serviceMembers().generate(current));
    Json members = Json.of(parts.getLast());
    if ((firstText(members, "connect") + firstText(members, "proxy")).contains("Unheard")) {
      current.trait("an unknown member of Connect or Proxy");
    }
    boolean single = current.chance(40);
    if (single) {
      String check = current.chance(90) ? check(current, true) : emptyCheck(current);
      parts.add("{\"" + key("Check", "check") + "\":" + check + "}");
    }
    if (current.chance(30)) {
      StringJoiner checks = new StringJoiner(",", "{\"" + key("Checks", "checks") + "\":[", "]}");
      for (int left = current.random().nextInt(3); left > 0; left--) {
        checks.add(check(current, true));
        if (single && file) {
          current.trait("check beside checks in a file");
        }
      }
      parts.add(checks.toString());
    }
    return merged(parts);
  }

  /** Returns a check that stands alone. */
  String check(Case current) {
    return merged(List.of(identity(current, "Name", "disk#", "load #"), check(current, false)));
  }

  /** Notes whether two services or two checks of one document have the same id. */
  static void noteRepeatedIds(Case current, List<String> services, List<String> checks) {
    List<String> ids = new ArrayList<>();
    for (String text : services) {
      Json service = Json.of(text);
      ids.add("service " + firstText(service, "id", "name"));
      for (String key : List.of("Check", "check")) {
        ids.add(firstText(service.get(key), "id", "checkid"));
        service.get(key + "s").elements().forEach(it -> ids.add(firstText(it, "id", "checkid")));
      }
    }
    checks.forEach(text -> ids.add(firstText(Json.of(text), "id", "name")));
    ids.removeIf(String::isEmpty);
    if (Set.copyOf(ids).size() < ids.size()) {
      current.trait("a repeated id");
    }
  }

  private static String firstText(Json object, String... keys) {
    return Stream.of(keys)
        .flatMap(key -> object.names().stream().filter(key::equalsIgnoreCase))
        .map(name -> object.get(name).text())
        .filter(text -> !text.isEmpty() && !text.equals("null"))
        .findFirst()
        .orElse("");
  }

  /** Nearly all definitions have a name, because nothing else is compared without one. */
  private String identity(Case current, String key, String... names) {
    if (current.chance(2)) {
      current.trait("no name");
      return "{}";
    }
    if (current.chance(2)) {
      current.trait("a name that is too long, or has a line break or a space at its end");
      String name = current.oneOf(LONG_NAME, "two\nlines", "web ");
      return "{\"" + key + "\":" + Shape.quoted(name) + "}";
    }
    return "{\"" + current.oneOf(key, "name") + "\":\"" + current.oneOf(names) + "\"}";
  }

  private Shape serviceMembers() {
    Shape address =
        mostly(
            List.of("192.0.2.7", "2001:db8::7", "db.example.test"),
            "0.0.0.0",
            "::",
            "http://web",
            "[2001:db8::7]",
            "a b",
            "::ffff:192.0.2.7");
    Shape port = number(80, 80, 443, 8080, 8140, 1, 65_535, 5432, 6379, 9100, 22, 25, 70_000);
    Shape weight = number(1, 2, 3, 5, 10, 100, 255, 65_535, 65_536);
    Shape tagged = struct(member("Address", 100, address), member("Port", 70, port));
    Shape proxy =
        struct(
            member(key("LocalServicePort", "local_service_port"), 30, number(0, 0, 80)),
            member("Upstreams", 30, literals("[]", "[]")),
            member(key("MeshGateway", "mesh_gateway"), 30, struct(member("Mode", 50, text("")))),
            member("Expose", 30, struct(member("Checks", 50, literals("false", "false")))));
    return struct(
        member("ID", 30, text("web#", "web#", "web#-1", "a/b:c #")),
        member("Kind", 5, mostly(List.of(""), "typical", "mesh-gateway")),
        member("Tags", 40, list(text("a", "b", "A", "v1.2", "urlprefix-/x strip=/x", "é"))),
        member("Address", 40, address),
        member("Port", 60, port),
        member(
            key("TaggedAddresses", "tagged_addresses"),
            12,
            map(tagged, "lan", "wan", "lan_ipv4", "wan_ipv6", "virtual"),
            "tagged_addresses"),
        member("Meta", 25, map(text("1", "a b", "é"), "version", "A-b_c", "external-source")),
        member(
            "Weights", 12, struct(member("Passing", 100, weight), member("Warning", 80, weight))),
        member(key("EnableTagOverride", "enable_tag_override"), 15, flag(), "enable_tag_override"),
        member("Token", 4, text("")),
        member("Connect", 8, struct(member("Native", 90, literals("false", "false", "true")))),
        member("Proxy", 4, proxy));
  }

  private String emptyCheck(Case current) {
    return struct(
            member("Name", 30, text("")),
            member("HTTP", 30, literals("\"\"", "\"\"")),
            member("TTL", 30, text("0s")),
            member(key("TLSSkipVerify", "tls_skip_verify"), 30, literals("false", "false")))
        .generate(current);
  }

  private String check(Case current, boolean embedded) {
    Shape count = number(1, 2, 3, 1, 2, 3, 1, 2, 3, 10, 100, -1);
    Shape common =
        struct(
            member(embedded && !file ? "CheckID" : "ID", 25, text("c#", "d#", "e#", "f#", "g#")),
            member("Name", embedded ? 30 : 0, text("alive", "service: \"web\" check ")),
            member(
                key("ServiceID", "service_id"),
                embedded ? 5 : 50,
                text("web#", "web#", "web#", "db#"),
                "service_id",
                "ServiceID"),
            member("Notes", 20, text("by cron", "two\nlines")),
            member("Status", 30, mostly(List.of("passing", "warning", "critical"), "ok")),
            member("Timeout", 15, duration("2s", "1m", "500ms")),
            member("Method", 8, text("GET", "head")),
            member("Header", 8, map(list(text("a", "b c")), "X-One", "accept")),
            member("Body", 4, text("{}")),
            member("Shell", 2, text("/bin/sh")),
            member(key("TLSSkipVerify", "tls_skip_verify"), 8, flag(), "tls_skip_verify"),
            member(key("GRPCUseTLS", "grpc_use_tls"), 4, flag()),
            member(key("SuccessBeforePassing", "success_before_passing"), 6, count),
            member(key("FailuresBeforeCritical", "failures_before_critical"), 6, count),
            member(key("OutputMaxSize", "output_max_size"), 4, number(10, 4096, 9000)),
            member(
                key("DeregisterCriticalServiceAfter", "deregister_critical_service_after"),
                10,
                duration("90m", "30s"),
                "deregister_critical_service_after",
                "DeregisterCriticalServiceAfter"));
    return merged(List.of(common.generate(current), kind(current)));
  }

  /** The keys that select the kind, and the zero values of some others. */
  private String kind(Case current) {
    List<String> parts = new ArrayList<>();
    boolean ttl = current.chance(65);
    boolean alias = !ttl && current.chance(20);
    boolean interval = ttl ? current.chance(1) : current.chance(alias ? 20 : 98);
    parts.add(time(current, "TTL", ttl));
    parts.add(time(current, "Interval", interval));
    if (alias) {
      // No AliasNode: Consul blocks all writes until the query of such a check ends.
      String service = current.oneOf("web#", "db#");
      parts.add("{\"" + key("AliasService", "alias_service") + "\":\"" + service + "\"}");
    }
    int first = ttl || alias ? -1 : current.random().nextInt(4);
    for (int each = 0; each < 4; each++) {
      String key = List.of("HTTP", "TCP", "GRPC", "Args").get(each);
      if (each == first || current.chance(first < 0 ? 0 : 4)) {
        current.trait(each == first ? key : "several kinds in one check");
        String name = key.equals("Args") ? current.oneOf("args", "ScriptArgs") : key;
        parts.add("{\"" + name + "\":" + target(current, key) + "}");
      } else if (current.chance(5)) {
        String zero = key.equals("Args") ? "[]" : "\"\"";
        parts.add("{\"" + key + "\":" + current.oneOf(zero, "null") + "}");
      }
    }
    if (current.chance(3)) {
      parts.add("{\"" + key("DockerContainerID", "docker_container_id") + "\":\"\"}");
    }
    return merged(parts);
  }

  private String time(Case current, String key, boolean used) {
    Shape value = used ? duration("1h", "90m", "1.5h", "1h0m0s") : text("0s", "0", "0ms");
    return used || current.chance(10) ? struct(member(key, 100, value)).generate(current) : "{}";
  }

  private String target(Case current, String key) {
    if (key.equals("Args")) {
      return "[\"/bin/true\",\"-x\"]";
    }
    if (current.chance(3) && !key.equals("GRPC")) {
      current.trait("a URL without a scheme, or a target without a port");
      return key.equals("HTTP") ? "\"" + target + "/health\"" : "\"127.0.0.1\"";
    }
    return Shape.quoted(
        switch (key) {
          case "HTTP" -> current.oneOf("http://", "HTTPS://") + target + current.oneOf("", "/a?b");
          case "GRPC" -> target + current.oneOf("", "/", "/my.Service");
          default -> target;
        });
  }

  private Shape duration(String... usual) {
    List<String> values = new ArrayList<>();
    for (String each : usual) {
      values.addAll(Collections.nCopies(USUAL, Shape.quoted(each)));
    }
    values.addAll(List.of("\"3600\"", "\"-1h\"", "\"100000h\"", "\"1d\"", "3600000000000"));
    return literals("\"0s\"", values.toArray(String[]::new));
  }

  private static Shape mostly(List<String> usual, String... unusual) {
    List<String> values = new ArrayList<>(List.of(unusual));
    usual.forEach(each -> values.addAll(Collections.nCopies(USUAL, each)));
    return text(values.toArray(String[]::new));
  }

  private String key(String inRequest, String inFile) {
    return file ? inFile : inRequest;
  }

  /** One object with the members of all. */
  private static String merged(List<String> objects) {
    StringJoiner members = new StringJoiner(",", "{", "}");
    objects.stream()
        .map(object -> object.substring(1, object.length() - 1))
        .filter(inside -> !inside.isEmpty())
        .forEach(members::add);
    return members.toString();
  }
}
