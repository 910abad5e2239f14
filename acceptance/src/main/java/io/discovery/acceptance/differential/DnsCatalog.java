package io.discovery.acceptance.differential;

import static java.util.Objects.requireNonNull;

import io.discovery.acceptance.Http;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Generated nodes, services and prepared queries. Their names and addresses contain the number of
 * the catalog, so many catalogs can be registered at once.
 */
final class DnsCatalog {
  /** What the recursor knows. */
  static final String OUTSIDE =
      """
      db.example.test. A 192.0.2.1
      db.example.test. AAAA 2001:db8::1
      db.example.test. TXT "outside"
      v4.example.test. A 192.0.2.2
      v4.example.test. A 192.0.2.3
      v6.example.test. AAAA 2001:db8::2
      www.example.test. CNAME cdn.example.test.
      cdn.example.test. CNAME v4.example.test.
      dangling.example.test. CNAME missing.example.test.
      1.2.0.192.in-addr.arpa. PTR db.example.test.
      $GENERATE 10-19 many.example.test. A 192.0.2.$
      """;

  static final List<String> TAGS = List.of("blue", "Green", "v1.2", "udp", "a_b");

  private static final String HOST = "a host name";
  private static final String ADDRESS = "an IP address";
  private static final List<String> HOSTS =
      List.of(
          ("db.example.test DB.Example.Test. v4.example.test v6.example.test www.example.test"
                  + " dangling.example.test missing.example.test servfail.example.test"
                  + " many.example.test fixed.node.consul Fixed.node.home.alt pair.service.consul"
                  + " hop.node.consul none.service.consul ping.node.consul 0a000001.addr.consul")
              .split(" "));

  /** A name or an address, and what is special about the answers for it. */
  record Subject(String name, Set<String> traits) {}

  final List<Subject> nodes = new ArrayList<>();
  final List<Subject> services = new ArrayList<>();
  final List<Subject> queries = new ArrayList<>();
  final List<Subject> addresses = new ArrayList<>();

  private final int number;
  private final Map<String, Set<String>> kindsOfNodes = new HashMap<>();
  private final Map<String, String> addressesOfNodes = new HashMap<>();
  private final Case dice;
  private final List<String> registrations = new ArrayList<>();
  private final List<String> definitions = new ArrayList<>();

  /** Generates the catalog with a number below 256. */
  DnsCatalog(int number) {
    this.number = number;
    dice = new Case(number);
    for (String name : List.of("n%d", "Host-%d", "pm%d.example.lan", "a_%d", "service.n%d")) {
      node(name.formatted(number));
    }
    for (String name : List.of("web%d", "DB-%d", "x_%d")) {
      service(name.formatted(number), 1 + dice.random().nextInt(dice.chance(70) ? 3 : 6));
    }
    if (number % 20 == 0) {
      unusual();
    }
    services.forEach(this::query);
  }

  /** Registers the targets of aliases, which all catalogs share. */
  static void registerTargets(Peers peers) throws IOException {
    for (String each :
        List.of(
            "'fixed', 'Address': '10.255.0.1', 'Service': {'Service': 'pair'}",
            "'fixed6', 'Address': 'fd00:ffff::1', 'Service': {'Service': 'pair'}",
            "'hop', 'Address': 'www.example.test'",
            "'ping', 'Address': 'pong.node.consul'",
            "'pong', 'Address': 'ping.node.consul'")) {
      store(peers, "PUT", "/v1/catalog/register", "{'Node': " + each + "}");
    }
  }

  void register(Peers peers) throws IOException {
    for (String each : registrations) {
      store(peers, "PUT", "/v1/catalog/register", each);
    }
    for (String each : definitions) {
      store(peers, "POST", "/v1/query", each);
    }
  }

  /** The requests that mention a name, for the report of a failure. */
  List<String> about(String name) {
    return registrations.stream().filter(each -> each.contains("'" + name + "'")).toList();
  }

  private static void store(Peers peers, String method, String path, String body)
      throws IOException {
    for (Peers.Peer each : peers.both()) {
      Http.Reply reply = each.http().send(method, path, body.replace('\'', '"'));
      if (reply.status() != 200) {
        throw new AssertionError(each.directory() + " refuses " + body + ": " + reply.body());
      }
    }
  }

  private void node(String name) {
    Set<String> traits = new LinkedHashSet<>();
    String address = address(traits, 15);
    Set<String> kinds = new HashSet<>(Set.of(kind(address)));
    String tagged = tagged(address, kinds, traits, "'%s': '%s'");
    kindsOfNodes.put(name, kinds);
    addressesOfNodes.put(name, address);
    String meta =
        dice.oneOf(
            "",
            "",
            "'rack': 'r1'",
            "'rack': 'r2', 'Empty': ''",
            "'rfc1035-note': 'a=b c', 'k': 'x`y=z'",
            "'RFC1035-x': 'grüße', 'rack': 'r1'");
    String check = dice.chance(25) ? ", 'Check': " + check("node", "") : "";
    registrations.add(
        "{'Node': '%s', 'Address': '%s', 'TaggedAddresses': {%s}, 'NodeMeta': {%s}%s}"
            .formatted(name, address, tagged, meta, check));
    nodes.add(new Subject(name, combined(traits)));
  }

  private void service(String name, int instances) {
    Set<String> traits = new LinkedHashSet<>();
    Set<String> targets = new HashSet<>();
    for (int i = 0; i < instances; i++) {
      Subject node = dice.oneOf(nodes);
      String address = dice.chance(40) ? address(traits, 30) : "";
      Set<String> kinds = new HashSet<>(Set.of(kind(address)));
      String target = address;
      if (address.isEmpty()) {
        traits.addAll(node.traits());
        kinds = new HashSet<>(requireNonNull(kindsOfNodes.get(node.name())));
        target = requireNonNull(addressesOfNodes.get(node.name()));
      }
      String port = dice.oneOf("80", "80", "0", "65535", "808" + i);
      if (!targets.add(target.toLowerCase(Locale.ROOT).replaceAll("\\.$", "") + " " + port)) {
        traits.add("instances with the same address and port");
      }
      String tagged = tagged(address, kinds, traits, "'%s': {'Address': '%s', 'Port': 9}");
      String tags =
          TAGS.stream()
              .filter(_ -> dice.chance(40))
              .map(tag -> "'" + tag + "'")
              .collect(Collectors.joining(", "));
      String weights =
          dice.oneOf("null", "{'Passing': 7, 'Warning': 2}", "{'Passing': 65535, 'Warning': 0}");
      String id = name + "-" + i;
      registrations.add(
          ("{'Node': '%s', 'Address': 'unused', 'SkipNodeUpdate': true, 'Service': {'ID': '%s',"
                  + " 'Service': '%s', 'Address': '%s', 'Port': %s, 'Tags': [%s],"
                  + " 'TaggedAddresses': {%s}, 'Weights': %s}, 'Checks': [%s]}")
              .formatted(
                  node.name(),
                  id,
                  name,
                  address,
                  port,
                  tags,
                  tagged,
                  weights,
                  dice.chance(50) ? check(id, id) : ""));
    }
    services.add(new Subject(name, combined(traits)));
  }

  /** A large service, and entries that do not fit into records as they are. */
  private void unusual() {
    String large = "large" + number;
    IntStream.range(0, 40)
        .forEach(i -> instance("big" + number + "-" + i, "10.%d.1.%d".formatted(number, i), large));
    services.add(new Subject(large, Set.of()));
    registrations.add(
        ("{'Node': 'self%1$d', 'Address': '10.%1$d.2.3', 'Service': {'Service': 'self%1$d',"
                + " 'Address': 'self%1$d.service.consul'}}")
            .formatted(number));
    services.add(new Subject("self" + number, Set.of("its own name as address")));
    Set<String> invalid = Set.of("a name that DNS cannot contain");
    instance("bad" + number, "not..a..name", "bad" + number);
    instance("n".repeat(64) + number, "10.%d.2.1".formatted(number), "long" + number);
    nodes.add(new Subject("bad" + number, invalid));
    services.add(new Subject("bad" + number, invalid));
    services.add(new Subject("long" + number, invalid));
    registrations.add(
        "{'Node': 'text%d', 'Address': '10.%d.2.2', 'NodeMeta': {'long': '%s'}}"
            .formatted(number, number, "x".repeat(300)));
    nodes.add(new Subject("text" + number, Set.of("metadata of more than 255 bytes")));
  }

  private void instance(String node, String address, String service) {
    registrations.add(
        "{'Node': '%s', 'Address': '%s', 'Service': {'Service': '%s', 'Port': 80}}"
            .formatted(node, address, service));
  }

  private void query(Subject service) {
    String name = dice.oneOf("q-", "Q.") + service.name();
    boolean template = dice.chance(25);
    definitions.add(
        "{'Name': '%s', %s'Service': {'Service': '%s'%s}, 'DNS': {'TTL': '%s'}}"
            .formatted(
                template ? name + "-" : name,
                template ? "'Template': {'Type': 'name_prefix_match'}, " : "",
                service.name(),
                dice.oneOf(
                    "",
                    ", 'OnlyPassing': true",
                    ", 'Tags': ['!blue']",
                    ", 'Tags': ['green']",
                    ", 'NodeMeta': {'rack': 'r1'}",
                    ", 'Near': '_ip'",
                    ", 'IgnoreCheckIDs': ['node']"),
                dice.oneOf("", "", "20s", "1500ms")));
    queries.add(new Subject(template ? name + "-any" : name, service.traits()));
  }

  private String check(String id, String service) {
    return "{'CheckID': '%s', 'Name': 'c', 'ServiceID': '%s', 'Status': '%s'}"
        .formatted(id, service, dice.oneOf("passing", "passing", "warning", "warning", "critical"));
  }

  private String address(Set<String> traits, int percentOfHosts) {
    if (dice.chance(percentOfHosts)) {
      String host = dice.oneOf(HOSTS);
      traits.add(HOST);
      if (host.startsWith("many")) {
        traits.add("a host name with more than five addresses");
      }
      return host;
    }
    traits.add(ADDRESS);
    return dice.chance(70) ? literal(false, Set.of()) : literal(true, Set.of());
  }

  private String literal(boolean ipv6, Set<String> traits) {
    int host = addresses.size() + 1;
    String text = ipv6 ? "fd00:%x::a%x".formatted(number + 1, host) : "10." + number + ".0." + host;
    boolean unusual = dice.chance(10);
    Set<String> all = new LinkedHashSet<>(traits);
    if (unusual) {
      all.add("an address in an unusual notation");
    }
    addresses.add(new Subject(text, all));
    return !unusual ? text : ipv6 ? text.toUpperCase(Locale.ROOT) : "::ffff:" + text;
  }

  /** The members of {@code TaggedAddresses}. */
  private String tagged(String address, Set<String> kinds, Set<String> traits, String format) {
    List<String> members = new ArrayList<>();
    for (String role : List.of("lan", "wan", "wan_ipv4", "wan_ipv6")) {
      if (dice.chance(15)) {
        members.add(format.formatted(role, role.endsWith("6") ? "2001:db8::99" : "192.0.2.99"));
      }
    }
    Set<String> tagged = Set.of("a tagged address");
    if (dice.chance(12)) {
      boolean same = address.startsWith("10.") && dice.chance(50);
      members.add(format.formatted("lan_ipv4", same ? address : literal(false, tagged)));
      traits.add(ADDRESS);
      kinds.add("IPv4");
    }
    if (dice.chance(12)) {
      members.add(format.formatted("lan_ipv6", literal(true, tagged)));
      traits.add(ADDRESS);
      kinds.add("IPv6");
    }
    if (kinds.size() > 1) {
      traits.add("a tagged address of another kind");
    }
    return String.join(", ", members);
  }

  private static String kind(String address) {
    if (HOSTS.contains(address)) {
      return HOST;
    }
    return address.contains(".") ? "IPv4" : "IPv6";
  }

  private static Set<String> combined(Set<String> traits) {
    if (traits.contains(HOST) && traits.contains(ADDRESS)) {
      traits.add("a host name beside IP addresses");
    }
    return traits;
  }
}
