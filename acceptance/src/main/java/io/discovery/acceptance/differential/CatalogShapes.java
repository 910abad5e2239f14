package io.discovery.acceptance.differential;

import static io.discovery.acceptance.differential.Shape.flag;
import static io.discovery.acceptance.differential.Shape.list;
import static io.discovery.acceptance.differential.Shape.literals;
import static io.discovery.acceptance.differential.Shape.map;
import static io.discovery.acceptance.differential.Shape.member;
import static io.discovery.acceptance.differential.Shape.number;
import static io.discovery.acceptance.differential.Shape.struct;
import static io.discovery.acceptance.differential.Shape.text;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Nodes, services and checks, as registrations and transactions carry them. */
final class CatalogShapes {
  static final String NODE_ID = "aaaaaaaa-0000-4000-8000-00000000000a";

  /** The operations that remove every node of these shapes. */
  static final String REMOVE_NODES =
      """
      {"Node": {"Verb": "delete", "Node": {"Node": "n1"}}},
      {"Node": {"Verb": "delete", "Node": {"Node": "n2"}}}\
      """;

  static final Shape NODE_NAME = mostly("n1", "n2", "N1");
  static final Shape ID = mostly(NODE_ID, "BBBBBBBB-0000-4000-8000-00000000000B", "no-uuid");
  static final Shape ADDRESS = text("192.0.2.1", "192.0.2.2", "2001:db8::1", "db.example.test");
  static final Shape DATACENTER = mostly("home", "HOME", "elsewhere");
  static final Shape ADDRESSES = map(ADDRESS, "lan", "wan", "lan_ipv6", "virtual");
  static final Shape META = map(text("linux", "a <b> & c", "ü"), "os", "OS", "external-node");
  static final Shape SERVICE_ID = mostly("web", "web-2", "WEB");
  static final Shape CHECK_ID = mostly("disk", "service:web", "DISK");

  private static final Pattern KNOWN_ID = Pattern.compile("(?i)\"ID\":\"" + NODE_ID);
  private static final Pattern OTHER_NODE = Pattern.compile("(?i:\"Node\"):\"(N1|n2)\"");
  private static final Shape TAGS = list(text("a", "b", "A", "v1.2", "x y"));
  private static final Shape DURATION =
      literals(
          "\"0s\"",
          "\"10s\"",
          "\"90s\"",
          "\"1.5h\"",
          "\"250ms\"",
          "\"0\"",
          "10000000000",
          "1e9",
          "0");

  private CatalogShapes() {}

  /** Notes if the body may give the id of the node {@code n1} to another name. */
  static void noteRename(Case current, String body) {
    if (KNOWN_ID.matcher(body).find() && OTHER_NODE.matcher(body).find()) {
      current.trait("known id with another name");
    }
  }

  /** Returns a string that has its usual value in nine of ten cases. */
  static Shape mostly(String usual, String... rare) {
    List<String> values = new ArrayList<>(Collections.nCopies(9 * rare.length, usual));
    values.addAll(List.of(rare));
    return text(values.toArray(String[]::new));
  }

  /** Returns Consul's {@code NodeService}, or the {@code AgentService} of its client. */
  static Shape service(Shape.Member index) {
    return struct(
        member("ID", 75, SERVICE_ID),
        member("Service", 98, mostly("web", "db", "Web")),
        member("Kind", 3, literals("\"\"", "\"\"", "\"\"", "\"mesh-gateway\"")),
        member("Tags", 40, TAGS),
        member("Address", 30, mostly("192.0.2.7", "db.example.test", "::1", "0.0.0.0")),
        member(
            "TaggedAddresses",
            10,
            map(
                struct(member("Address", 90, ADDRESS), member("Port", 80, number(80))),
                "lan",
                "wan")),
        member("Meta", 25, META),
        member("Port", 60, number(80, 80, 80, 80, 80, 443, 443, 443, 8140, 8140, 65_535, 65_536)),
        member(
            "Weights",
            30,
            struct(
                member("Passing", 85, number(0, 0, 1, 1, 5, 5, 10, 10, 65_535, 65_536)),
                member("Warning", 85, number(0, 0, 0, 1, 1, 1, 3, 3, 3, -1)))),
        member("EnableTagOverride", 15, flag()),
        member("Proxy", 5, literals("{}", "{\"MeshGateway\":{},\"Expose\":{}}")),
        member("Connect", 5, struct(member("Native", 80, flag()))),
        member("CreateIndex", 5, number(7)),
        index);
  }

  /**
   * Returns Consul's {@code HealthCheck}.
   *
   * @param inTransaction whether it names its node and is decoded by the types of Consul's client
   */
  static Shape check(boolean inTransaction, Shape.Member index) {
    return struct(
        member("Node", inTransaction ? 98 : 20, NODE_NAME),
        member("CheckID", 85, CHECK_ID),
        member("Name", 70, text("disk", "disk space")),
        member(
            "Status",
            70,
            mostly("passing", "warning", "critical", "warning", "critical", "unknown")),
        member("Notes", 20, text("see the wiki", "two\nlines")),
        member("Output", 20, text("OK", "<b>\t\u2028\uD83D\uDE00")),
        member("ServiceID", 35, SERVICE_ID),
        member("ServiceName", 5, text("web", "db")),
        member("ServiceTags", 5, TAGS),
        member("Type", 15, text("http", "ttl", "other")),
        member("Definition", 50, definition(inTransaction)),
        member("CreateIndex", 5, number(7)),
        index);
  }

  private static Shape definition(boolean withAliases) {
    Stream<Shape.Member> durations =
        Stream.of("Interval", "Timeout", "DeregisterCriticalServiceAfter")
            .map(name ->
                member(
                    name,
                    name.equals("Interval") ? 75 : 25,
                    DURATION,
                    withAliases ? name + "Duration" : name));
    Stream<Shape.Member> others =
        Stream.of(
            member("HTTP", 35, text("http://192.0.2.1/health", "https://u:p@192.0.2.1/?k=v")),
            member("Header", 10, map(list(text("1", "two")), "X-A", "Accept")),
            member("Method", 10, text("GET", "POST")),
            member("Body", 5, text("{}")),
            member("TLSSkipVerify", 10, flag()),
            member("TCP", 30, text("192.0.2.1:80")),
            member("GRPC", 8, text("192.0.2.1:9000")),
            member("GRPCUseTLS", 4, flag()),
            member("ScriptArgs", 10, list(text("/bin/true", "-v"))),
            member("DockerContainerID", 10, text("f00")),
            member("Shell", 4, text("/bin/sh")),
            member("AliasNode", 4, text("n2")),
            member("AliasService", 4, text("web")),
            member("OutputMaxSize", 4, number(100)),
            member("TTL", 8, DURATION));
    return struct(Stream.concat(durations, others).toArray(Shape.Member[]::new));
  }
}
