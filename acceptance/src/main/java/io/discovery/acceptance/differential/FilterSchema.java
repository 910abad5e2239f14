package io.discovery.acceptance.differential;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The selectors of Consul's structs, with values that {@link ReadCatalog} has or nearly has. */
final class FilterSchema {
  /** What determines the operators of a selector. */
  enum FieldKind {
    TEXT,
    NUMBER,
    FLAG,
    /** A list of texts, or a map. */
    TEXTS,
    STRUCTS,
    STRUCT
  }

  /**
   * @param path the names; {@link #KEY} begins one that is a key of a map
   * @param inConsul whether Consul 1.8.7 has it
   */
  record Selector(List<String> path, FieldKind kind, List<String> values, boolean inConsul) {
    boolean hasKey() {
      return path.stream().anyMatch(name -> name.startsWith(KEY));
    }
  }

  /** Marks a key of a map. */
  static final String KEY = "#";

  private static final String NODES = "db1|app|Web-2.example|web-2.example|nodea|bare|a|";
  private static final String ADDRESSES = "10.0.0.1|10.0.1.1|192.0.2.1|10.0.|2001:db8::1|example|";
  private static final String NAMES = "web|db|Web|cache|mixed|a/b|sp ace|café|e|";
  private static final String IDS = "web-1|web-2|web-a|Web|web|db|cache|";
  private static final String TAGS = "v1|v2|metrics|Metrics|primary|a b|not|in|café|v|";
  private static final String PORTS = "80|443|8|5432|8080|0|-1";
  private static final String UNSET = "|connect-proxy|web";

  private static final List<Selector> ADDRESS =
      all(of(FieldKind.TEXT, "Address", ADDRESSES), of(FieldKind.NUMBER, "Port", PORTS));
  private static final List<Selector> WEIGHTS = of(FieldKind.NUMBER, "Passing Warning", "0|1|10");
  private static final List<Selector> MESH_GATEWAY = struct("MeshGateway", unset("Mode"));

  private static final List<Selector> UPSTREAM =
      all(
          unset("DestinationType DestinationNamespace DestinationName Datacenter LocalBindAddress"),
          of(FieldKind.NUMBER, "LocalBindPort", PORTS),
          MESH_GATEWAY,
          later(unset("DestinationPeer DestinationPartition LocalBindSocketPath")));

  private static final List<Selector> EXPOSE =
      all(
          flags("Checks"),
          of(FieldKind.STRUCTS, "Paths", ""),
          below("Paths", all(unset("Path Protocol"), flags("ParsedFromCheck"))),
          below("Paths", of(FieldKind.NUMBER, "ListenerPort LocalPathPort", PORTS)));

  private static final List<Selector> PROXY =
      all(
          unset("DestinationServiceName DestinationServiceID LocalServiceAddress"),
          of(FieldKind.NUMBER, "LocalServicePort", PORTS),
          of(FieldKind.STRUCTS, "Upstreams", ""),
          below("Upstreams", UPSTREAM),
          MESH_GATEWAY,
          struct("Expose", EXPOSE),
          later(all(unset("Mode"), below("TransparentProxy", flags("DialedDirectly")))));

  private static final List<Selector> LATER =
      later(all(unset("PeerName Partition"), of(FieldKind.NUMBER, "CreateIndex", "0")));

  static final List<Selector> NODE = all(node("Meta"), LATER);

  /** Repeats the fields that have values, so that most expressions select something. */
  static final List<Selector> SERVICE =
      all(service("", "Service"), service("", "Service"), mesh(""), LATER);

  static final List<Selector> SERVICE_NODE =
      all(node("NodeMeta"), service("Service", "ServiceName"), mesh("Service"), LATER);

  static final List<Selector> CHECK =
      all(
          of(FieldKind.TEXT, "Node", NODES),
          of(FieldKind.TEXT, "CheckID ServiceID", IDS + "|disk|serfHealth|A"),
          of(FieldKind.TEXT, "Name ServiceName", NAMES + "|Disk space"),
          of(FieldKind.TEXT, "Status Status Status", "passing|warning|critical|Passing|ing"),
          of(FieldKind.TEXT, "Notes Output", "of /|slow\nanswer \"late\"|\"|\n|C:\\|alive|"),
          of(FieldKind.TEXT, "Type", "ttl|tcp|"),
          of(FieldKind.TEXTS, "ServiceTags ServiceTags", TAGS),
          later(all(unset("Interval PeerName"), below("Definition", unset("HTTP")))));

  static final List<Selector> HEALTH =
      all(
          struct("Node", NODE),
          struct("Service", SERVICE),
          of(FieldKind.STRUCTS, "Checks", ""),
          below("Checks", all(CHECK, CHECK)));

  private FilterSchema() {}

  private static List<Selector> node(String meta) {
    return all(
        of(FieldKind.TEXT, "ID", ReadCatalog.NODE_ID + "|1111|"),
        of(FieldKind.TEXT, "Node", NODES),
        of(FieldKind.TEXT, "Address", ADDRESSES),
        of(FieldKind.TEXT, "Datacenter", "home|Home|"),
        map("TaggedAddresses", "lan|wan|lan_ipv4|none", of(FieldKind.TEXT, "", ADDRESSES)),
        map(meta, "os|rack|blank|my-key|OS", of(FieldKind.TEXT, "", "linux|bsd|r1|R2|café|")));
  }

  private static List<Selector> service(String prefix, String name) {
    return all(
        of(FieldKind.TEXT, prefix + "ID", IDS),
        of(FieldKind.TEXT, name, NAMES),
        of(FieldKind.TEXTS, prefix + "Tags", TAGS),
        of(FieldKind.TEXT, prefix + "Address", ADDRESSES),
        map(prefix + "TaggedAddresses", "lan|wan|none", ADDRESS),
        map(prefix + "Meta", "version|my-key|blank|1st", of(FieldKind.TEXT, "", "4|4.5|a b|")),
        of(FieldKind.NUMBER, prefix + "Port", PORTS),
        struct(prefix + "Weights", WEIGHTS),
        flags(prefix + "EnableTagOverride"),
        unset(prefix + "Kind"));
  }

  private static List<Selector> mesh(String prefix) {
    return all(struct(prefix + "Proxy", PROXY), struct(prefix + "Connect", flags("Native")));
  }

  /**
   * @param names separated by spaces; empty for the value of a map itself
   * @param values separated by bars
   */
  private static List<Selector> of(FieldKind kind, String names, String values) {
    return Arrays.stream(names.split(" ", -1))
        .map(name -> name.isEmpty() ? List.<String>of() : List.of(name))
        .map(path -> new Selector(path, kind, List.of(values.split("\\|", -1)), true))
        .toList();
  }

  private static List<Selector> unset(String names) {
    return of(FieldKind.TEXT, names, UNSET);
  }

  private static List<Selector> flags(String names) {
    return of(FieldKind.FLAG, names, "true|false|true|false|1|0|t|F|TRUE|False");
  }

  private static List<Selector> map(String name, String keys, List<Selector> value) {
    List<Selector> all = new ArrayList<>(of(FieldKind.TEXTS, name, keys));
    for (String key : keys.split("\\|", -1)) {
      all.addAll(below(name, below(KEY + key, value)));
    }
    return all;
  }

  private static List<Selector> struct(String name, List<Selector> members) {
    return all(of(FieldKind.STRUCT, name, ""), below(name, members));
  }

  private static List<Selector> below(String name, List<Selector> members) {
    return members.stream()
        .map(each ->
            new Selector(
                Stream.concat(Stream.of(name), each.path().stream()).toList(),
                each.kind(),
                each.values(),
                each.inConsul()))
        .toList();
  }

  private static List<Selector> later(List<Selector> selectors) {
    return selectors.stream()
        .map(each -> new Selector(each.path(), each.kind(), each.values(), false))
        .toList();
  }

  @SafeVarargs
  private static List<Selector> all(List<Selector>... parts) {
    List<Selector> all = new ArrayList<>();
    for (List<Selector> part : parts) {
      all.addAll(part);
    }
    return List.copyOf(all);
  }
}
