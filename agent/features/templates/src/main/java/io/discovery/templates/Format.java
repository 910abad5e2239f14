package io.discovery.templates;

import io.discovery.api.json.Json;
import io.discovery.catalog.values.Addresses;
import io.discovery.templates.Source.Member;
import java.io.StringWriter;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files that need no template. Each leaves out an instance that its syntax cannot hold. */
enum Format {
  HAPROXY_BACKEND,
  NGINX_UPSTREAM,
  PGBOUNCER,
  NFTABLES_SET,
  HOSTS,
  JSON,
  PROMETHEUS;

  private static final String HEADER = "# discovery writes this file.";

  /** HAProxy refuses its whole configuration for a name with an empty label. */
  private static final String HOST_NAME = "(?!.*\\.\\.)[A-Za-z0-9][A-Za-z0-9_.-]{0,252}";

  private static final int HAPROXY_MAX_WEIGHT = 256;

  /** JSON allows these characters in a string, but Prometheus reads a file *.yml as YAML. */
  private static final Pattern NOT_IN_YAML =
      Pattern.compile("[\\x7f-\\x9f\\x{feff}\\x{fffe}\\x{ffff}]");

  /** A firewall must let an instance in before it is healthy, and a monitor must see it fail. */
  boolean wantsHealthy() {
    return this != NFTABLES_SET && this != PROMETHEUS && this != HOSTS;
  }

  /** Whether the file has a backend, upstream, database or set, which needs a name. */
  boolean hasName() {
    return this != HOSTS && this != JSON && this != PROMETHEUS;
  }

  /** Whether each of many services gets a backend, upstream or database of its own. */
  boolean hasPools() {
    return hasName() && this != NFTABLES_SET;
  }

  /**
   * Why the instance is left out; empty if it is not.
   *
   * @param before the instances that the file has so far
   */
  String objection(Member of, List<Member> before) {
    boolean literal = Addresses.literal(of.address()) != null;
    // nginx and nft refuse their whole configuration for a name that does not resolve.
    if (!literal && (this == NGINX_UPSTREAM || this == NFTABLES_SET || this == HOSTS)) {
      return "its address is not an IP address";
    }
    String why = this == JSON ? "" : endpointObjection(of, this != NFTABLES_SET && this != HOSTS);
    if (!why.isEmpty()) {
      return why;
    }
    return switch (this) {
      case NFTABLES_SET, JSON, HAPROXY_BACKEND, NGINX_UPSTREAM, PROMETHEUS -> "";
      case HOSTS ->
          of.node().matches(HOST_NAME) && !of.node().equalsIgnoreCase("localhost")
              ? ""
              : "its node name is not a usable host name";
      case PGBOUNCER ->
          before.isEmpty() || before.getFirst().port() == of.port()
              ? ""
              : "PgBouncer allows only one port per database";
    };
  }

  /** Why no consumer could use the instance; empty if one could. */
  static String endpointObjection(Member of, boolean needsPort) {
    if (Addresses.literal(of.address()) == null && !of.address().matches(HOST_NAME)) {
      return "its address is neither an IP address nor a host name";
    }
    return needsPort && of.port() == 0 ? "it has no port" : "";
  }

  /** The file for instances without an {@link #objection}, by the names of their pools. */
  String render(Template of, Map<String, List<Member>> pools, Machine machine) {
    String options = of.options().isEmpty() ? "" : " " + of.options().reveal();
    List<Member> all = pools.values().stream().flatMap(List::stream).toList();
    Stream<Map.Entry<String, List<Member>>> each = pools.entrySet().stream();
    return switch (this) {
      case HAPROXY_BACKEND ->
          lines(each.flatMap(it -> haproxy(of, it.getKey(), it.getValue(), options, machine)));
      case NGINX_UPSTREAM ->
          lines(each.flatMap(it -> nginx(of, it.getKey(), it.getValue(), options)));
      case PGBOUNCER ->
          lines(
              Stream.concat(
                  Stream.of("[databases]"),
                  each.flatMap(it -> pgbouncer(it.getKey(), it.getValue(), options))));
      case NFTABLES_SET -> lines(Stream.concat(set(of, 4, all), set(of, 6, all)));
      case HOSTS -> lines(hosts(of, all));
      case JSON -> json(all.stream().map(Member::brief).toList());
      case PROMETHEUS -> json(all.stream().map(Format::target).toList());
    };
  }

  private static Stream<String> hosts(Template of, List<Member> members) {
    List<String> lines = new ArrayList<>(of.directives());
    if (of.path().equals("/etc/hosts")) {
      for (String address : List.of("::1", "127.0.0.1")) {
        if (lines.stream()
            .noneMatch(
                it -> List.of(it.split("\\s+", -1)).containsAll(List.of(address, "localhost")))) {
          lines.addFirst(address + " localhost");
        }
      }
    }
    members.forEach(it -> lines.add(it.address() + " " + it.node()));
    return lines.stream().distinct();
  }

  private static String lines(Stream<String> lines) {
    return Stream.concat(Stream.of(HEADER), lines).collect(Collectors.joining("\n", "", "\n"));
  }

  private static String json(Object value) {
    // To a stream of bytes, an emoji would be written as two escapes, which YAML refuses.
    StringWriter text = new StringWriter();
    Json.print(value, text);
    return NOT_IN_YAML
            .matcher(text.toString().strip())
            .replaceAll(it -> "\\\\u%04x".formatted((int) it.group().charAt(0)))
        + "\n";
  }

  /** Whether the consumer looks up the instance's address whenever it reads the file. */
  boolean resolves(Member of) {
    return this == HAPROXY_BACKEND
        && Addresses.literal(of.address()) == null
        && endpointObjection(of, true).isEmpty();
  }

  /** A name that does not resolve leaves the server down, instead of stopping HAProxy. */
  private static String initAddr(String host, Machine machine) {
    String methods = machine.slowNames().getOrDefault(host, "libc,none");
    return methods.isEmpty() ? "none" : methods;
  }

  private Stream<String> haproxy(
      Template of, String pool, List<Member> members, String options, Machine machine) {
    int highest = members.stream().mapToInt(Member::weight).max().orElse(0);
    int divisor = Math.max(1, Math.ceilDiv(highest, HAPROXY_MAX_WEIGHT));
    List<String> lines = new ArrayList<>(List.of("backend " + pool));
    of.directives().forEach(each -> lines.add("  " + each));
    Set<String> names = new HashSet<>();
    for (Member each : members) {
      String name = (each.node() + ":" + each.id()).replaceAll("[^A-Za-z0-9_.:-]", "_");
      while (!names.add(name)) {
        name += "_";
      }
      String start = resolves(each) ? " init-addr " + initAddr(each.address(), machine) : "";
      lines.add(
          "  server %s %s weight %s%s%s"
              .formatted(
                  name, each.endpoint(), Math.ceilDiv(each.weight(), divisor), start, options));
    }
    return lines.stream();
  }

  private static Stream<String> nginx(
      Template of, String pool, List<Member> members, String options) {
    List<String> lines = new ArrayList<>(List.of("upstream " + pool + " {"));
    of.directives().forEach(each -> lines.add("  " + each + ";"));
    for (Member each : members) {
      String weight = each.weight() == 0 ? "down" : "weight=" + each.weight();
      lines.add("  server %s %s%s;".formatted(each.endpoint(), weight, options));
    }
    if (members.isEmpty()) {
      // nginx refuses an upstream without a server.
      lines.add("  server 127.0.0.1:1 down;");
    }
    lines.add("}");
    return lines.stream();
  }

  private static Stream<String> pgbouncer(String pool, List<Member> members, String options) {
    String hosts =
        members.stream().map(Member::address).distinct().collect(Collectors.joining(","));
    return members.isEmpty()
        ? Stream.empty()
        : Stream.of(
            "%s = host=%s port=%s%s".formatted(pool, hosts, members.getFirst().port(), options));
  }

  private static Stream<String> set(Template of, int version, List<Member> members) {
    String elements =
        members.stream()
            .map(it -> Objects.requireNonNull(Addresses.literal(it.address())))
            .filter(it -> (it instanceof Inet4Address) == (version == 4))
            .map(InetAddress::getHostAddress)
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    if (!of.table().isEmpty()) {
      // The elements in a declaration are only added to those that the kernel has.
      String set = "%s %s_v%s".formatted(of.table(), of.name(), version);
      return Stream.of(
              "add table " + of.table(),
              "add set %s { type ipv%s_addr; }".formatted(set, version),
              "flush set " + set,
              elements.isEmpty() ? "" : "add element %s { %s }".formatted(set, elements))
          .filter(line -> !line.isEmpty());
    }
    return Stream.of(
            "set %s_v%s {".formatted(of.name(), version),
            "  type ipv%s_addr".formatted(version),
            elements.isEmpty() ? "" : "  elements = { " + elements + " }",
            "}")
        .filter(line -> !line.isEmpty());
  }

  private static Map<String, Object> target(Member of) {
    Map<String, String> labels = new TreeMap<>();
    of.meta()
        .forEach((key, value) ->
            labels.put("__meta_discovery_meta_" + key.replaceAll("\\W", "_"), value));
    labels.put("__meta_discovery_tags", "," + String.join(",", of.tags()) + ",");
    labels.put("node", of.node());
    labels.put("service", of.service());
    return new TreeMap<>(Map.of("targets", List.of(of.endpoint()), "labels", labels));
  }
}
