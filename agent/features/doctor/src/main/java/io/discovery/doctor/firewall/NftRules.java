package io.discovery.doctor.firewall;

import io.discovery.document.DocumentException;
import io.discovery.document.JsonDocument;
import io.discovery.document.Position;
import io.discovery.document.Value;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The output of {@code nft -j list ruleset}; see libnftables-json(5). */
public final class NftRules extends Ruleset {
  private static final Value NOTHING = new Value.Null(Position.START);

  /** Statements that neither test the packet nor end the rule. */
  private static final Set<String> CONTINUING =
      Set.of("counter", "log", "mangle", "ct helper", "notrack");

  private static final Set<String> HOOKS = Set.of("ingress", "prerouting", "input");

  /** The statements that iptables writes. */
  private static final Set<String> STATEMENTS_OF_IPTABLES =
      Set.of("accept", "counter", "drop", "goto", "jump", "limit", "log", "match", "return", "xt");

  /** What iptables compares without an extension. */
  private static final Set<String> FIELDS_OF_IPTABLES =
      Set.of(
          "code",
          "daddr",
          "dport",
          "flags",
          "frag-off",
          "iifname",
          "l4proto",
          "mark",
          "nexthdr",
          "oifname",
          "protocol",
          "saddr",
          "sport",
          "type");

  /** Headers that no packet of TCP or UDP has. */
  private static final Set<String> OTHER_HEADERS =
      Set.of("ah", "comp", "dccp", "esp", "icmp", "icmpv6", "igmp", "sctp", "udplite");

  /** The statements of each rule, by family, table and name of the chain. */
  private final Map<String, List<List<Value>>> chains = new HashMap<>();

  private final Map<String, List<Value>> sets = new HashMap<>();
  private final List<BaseChain> baseChains = new ArrayList<>();
  private final Map<String, Match> dormant = new HashMap<>();

  /** The interfaces of the chains on the ingress hook; nft 1.0.6 does not print them. */
  private final Map<String, List<Value>> devices = new HashMap<>();

  /** Family and name of the tables that iptables-save prints although it cannot express them. */
  private final Set<String> misprinted = new HashSet<>();

  /**
   * Parses the rules.
   *
   * @param iptables its tables are left out, because nft shows their conditions only by name
   */
  public NftRules(String json, IptablesRules iptables) throws DocumentException {
    byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
    for (Value item : items(get(JsonDocument.read("nft", bytes, bytes.length), "nftables"))) {
      Value object = get(item, kind(item));
      String family = text(get(object, "family"));
      String name = text(get(object, "name"));
      String table = family + " " + text(get(object, "table"));
      switch (kind(item)) {
        case "table" -> dormant.put(family + " " + name, isDormant(object));
        case "chain" -> {
          String hook = text(get(object, "hook"));
          if (hook.equals("ingress")) {
            devices.put(table + " " + name, items(get(object, "dev")));
          }
          if (HOOKS.contains(hook) && text(get(object, "type")).equals("filter")) {
            boolean accepts = !text(get(object, "policy")).equals("drop");
            baseChains.add(
                new BaseChain(table + " " + name, accepts, dormant.getOrDefault(table, Match.NO)));
          }
        }
        case "set", "map" -> sets.put(table + " @" + name, items(get(object, "elem")));
        case "rule" ->
            chains
                .computeIfAbsent(table + " " + text(get(object, "chain")), _ -> new ArrayList<>())
                .add(items(get(object, "expr")));
        default -> {}
      }
    }
    dormant.keySet().forEach(table -> divide(table, iptables));
  }

  /**
   * Decides which program is believed about a table that both print. iptables-save drops conditions
   * that it does not know, such as a set of ports. A chain with the same name and another number of
   * rules belongs to the legacy iptables, and applies in addition.
   */
  private void divide(String table, IptablesRules iptables) {
    String[] words = table.split(" ", 2);
    List<BaseChain> shared =
        baseChains.stream()
            .filter(each -> each.name().startsWith(table + " "))
            .filter(each ->
                iptables.size(words[1], each.name().substring(table.length() + 1))
                    == chains.getOrDefault(each.name(), List.of()).size())
            .toList();
    List<List<Value>> rules =
        chains.entrySet().stream()
            .filter(each -> each.getKey().startsWith(table + " "))
            .flatMap(each -> each.getValue().stream())
            .toList();
    if (!words[0].startsWith("ip") || shared.isEmpty() || rules.isEmpty()) {
      return;
    }
    if (rules.stream().allMatch(NftRules::isOfIptables)) {
      baseChains.removeAll(shared);
    } else if (shared.stream().anyMatch(each -> chains.containsKey(each.name()))) {
      misprinted.add(table);
    }
  }

  /** iptables gives each rule a counter. */
  private static boolean isOfIptables(List<Value> rule) {
    return rule.stream().anyMatch(each -> kind(each).equals("counter"))
        && rule.stream().allMatch(each -> STATEMENTS_OF_IPTABLES.contains(kind(each)))
        && rule.stream()
            .filter(each -> kind(each).equals("match"))
            .allMatch(each -> isComparisonOfIptables(get(each, "match")));
  }

  private static boolean isComparisonOfIptables(Value match) {
    Value left = get(match, "left");
    Value masked = items(get(left, "&")).stream().findFirst().orElse(left);
    String field =
        text(get(get(masked, "payload"), "field")) + text(get(get(masked, "meta"), "key"));
    Value right = get(match, "right");
    return FIELDS_OF_IPTABLES.contains(field) && !kind(right).equals("set") && !isUnknownSet(right);
  }

  /** The names of the tables about which iptables-save, or ip6tables-save, is wrong. */
  public List<String> misprintedTables(boolean ipv6) {
    String family = ipv6 ? "ip6 " : "ip ";
    return misprinted.stream()
        .filter(each -> each.startsWith(family))
        .map(each -> each.substring(family.length()))
        .toList();
  }

  /** nft 1.0.6 prints an arbitrary text in place of a single flag. */
  private static Match isDormant(Value table) {
    return items(get(table, "flags")).stream()
        .map(flag ->
            switch (text(flag)) {
              case "dormant" -> Match.YES;
              case "owner", "persist" -> Match.NO;
              default -> Match.MAYBE;
            })
        .reduce(Match.NO, Match::or);
  }

  @Override
  List<BaseChain> baseChains(Packet packet) {
    String family = packet.ipv6() ? "ip6 " : "ip ";
    return baseChains.stream()
        .filter(each -> Stream.of("inet ", "netdev ", family).anyMatch(each.name()::startsWith))
        .map(each ->
            new BaseChain(
                each.name(), each.accepts(), each.dormant().or(isElsewhere(each, packet))))
        .toList();
  }

  /** Whether the chain is on the ingress hook of other interfaces. */
  private Match isElsewhere(BaseChain chain, Packet packet) {
    List<Value> names = devices.get(chain.name());
    if (names == null) {
      return Match.NO;
    }
    return names.stream()
        .map(each -> packet.arrivesOn(text(each), "*"))
        .reduce(Match::or)
        .orElse(Match.MAYBE)
        .negatedIf(true);
  }

  @Override
  List<Rule> rules(String chain, Packet packet) {
    String table = chain.substring(0, chain.indexOf(' ', chain.indexOf(' ') + 1));
    List<Rule> rules = new ArrayList<>();
    for (List<Value> statements : chains.getOrDefault(chain, List.of())) {
      Match match = Match.YES;
      for (Value statement : statements) {
        String kind = kind(statement);
        Value body = get(statement, kind);
        if (kind.equals("match")) {
          match = match.and(condition(table, body, packet));
        } else if (kind.equals("vmap")) {
          addVerdictMap(table, body, match, packet, rules);
        } else if (Set.of("limit", "quota", "meter", "set", "ct count").contains(kind)
            || text(get(body, "type")).equals("match")) {
          match = match.and(Match.MAYBE);
        } else if (!CONTINUING.contains(kind)) {
          rules.add(verdict(table, statement, match));
        }
      }
    }
    return rules;
  }

  private void addVerdictMap(
      String table, Value map, Match before, Packet packet, List<Rule> rules) {
    for (Value entry : elements(table, get(map, "data"))) {
      List<Value> pair = items(entry);
      if (pair.size() == 2) {
        Match key = compare(table, get(map, "key"), pair.getFirst(), false, packet);
        rules.add(verdict(table, pair.getLast(), before.and(key)));
      } else {
        rules.add(new Rule(before, Action.UNKNOWN, ""));
      }
    }
  }

  private static Rule verdict(String table, Value statement, Match match) {
    String kind = kind(statement);
    Action action =
        switch (kind) {
          case "accept" -> Action.ACCEPT;
          case "drop", "reject" -> Action.DROP;
          case "return" -> Action.RETURN;
          case "jump" -> Action.JUMP;
          case "goto" -> Action.GOTO;
          default -> Action.UNKNOWN;
        };
    return new Rule(
        kind.equals("continue") ? Match.NO : match,
        action,
        table + " " + text(get(get(statement, kind), "target")));
  }

  private Match condition(String table, Value match, Packet packet) {
    String operator = text(get(match, "op"));
    Match result =
        compare(table, get(match, "left"), get(match, "right"), operator.equals("!="), packet);
    return Set.of("==", "!=", "in").contains(operator) ? result : Match.MAYBE;
  }

  private Match compare(String table, Value left, Value right, boolean negated, Packet packet) {
    Value selector = get(left, kind(left));
    String header = text(get(selector, "protocol"));
    // A rule never applies to a packet without the header, also with "!=".
    if (OTHER_HEADERS.contains(header)
        || header.equals(packet.ipv6() ? "ip" : "ip6")
        || header.equals(packet.has("tcp") ? "udp" : "tcp")) {
      return Match.NO;
    }
    String field = kind(left) + " " + text(get(selector, header.isEmpty() ? "key" : "field"));
    Function<Value, Match> matches =
        switch (field) {
          case "payload dport" -> each -> inRange(packet.port(), each);
          case "payload saddr" ->
              each -> header.equals("ether") ? Match.MAYBE : inNetwork(packet.source(), each);
          case "payload daddr" ->
              each -> header.equals("ether") ? Match.MAYBE : inNetwork(packet.destination(), each);
          case "payload protocol", "payload nexthdr", "meta l4proto" ->
              each -> Match.of(packet.has(text(each)));
          case "meta nfproto" -> is(packet.ipv6() ? "ipv6" : "ipv4");
          case "meta iif", "meta iifname" -> each -> packet.arrivesOn(text(each), "*");
          case "meta pkttype" -> is("host");
          case "ct state" -> is("new");
          // Such as "dnat": no status is set in a new connection to the host's own port.
          case "ct status" -> _ -> Match.NO;
          case "fib " -> each -> route(selector, each);
          default -> _ -> Match.MAYBE;
        };
    return elements(table, right).stream()
        .map(each -> kind(each).equals("elem") ? get(get(each, "elem"), "val") : each)
        .map(each -> isUnknownSet(each) ? Match.MAYBE : matches.apply(each))
        .reduce(Match.NO, Match::or)
        .negatedIf(negated);
  }

  /** The packet is for this host, and the route back to a server is taken to exist. */
  private static Match route(Value fib, Value expected) {
    List<String> flags = items(get(fib, "flags")).stream().map(NftRules::text).toList();
    String result = text(get(fib, "result"));
    if (result.equals("type") && flags.contains("daddr")) {
      return is("local").apply(expected);
    }
    if (!result.equals("oif") || !flags.contains("saddr")) {
      return Match.MAYBE;
    }
    if (expected instanceof Value.Bool(var _, boolean exists)) {
      return Match.of(exists);
    }
    return text(expected).equals("0") ? Match.NO : Match.MAYBE;
  }

  private static boolean isUnknownSet(Value element) {
    return text(element).startsWith("@");
  }

  private static Function<Value, Match> is(String name) {
    return each -> each instanceof Value.Text ? Match.of(text(each).equals(name)) : Match.MAYBE;
  }

  /** The elements of a named or anonymous set, or the value itself. */
  private List<Value> elements(String table, Value value) {
    return kind(value).equals("set")
        ? items(get(value, "set"))
        : sets.getOrDefault(table + " " + text(value), items(value));
  }

  private static Match inRange(int port, Value element) {
    List<Value> ends =
        kind(element).equals("range") ? items(get(element, "range")) : List.of(element);
    if (ends.isEmpty() || !ends.stream().allMatch(each -> text(each).matches("\\d{1,5}"))) {
      return Match.MAYBE;
    }
    return Match.of(
        port >= Integer.parseInt(text(ends.getFirst()))
            && port <= Integer.parseInt(text(ends.getLast())));
  }

  private static Match inNetwork(@Nullable InetAddress address, Value element) {
    Value prefix = get(element, "prefix");
    return Match.inNetwork(
        address,
        kind(element).equals("prefix")
            ? text(get(prefix, "addr")) + "/" + text(get(prefix, "len"))
            : text(element));
  }

  /** Each object of nftables is the value of a single member, whose name is its kind. */
  private static String kind(Value value) {
    return value instanceof Value.Obj object && object.members().size() == 1
        ? object.members().sequencedKeySet().getFirst()
        : "";
  }

  private static Value get(Value value, String name) {
    Value.Member member = value instanceof Value.Obj object ? object.members().get(name) : null;
    return member == null ? NOTHING : member.value();
  }

  /** A list with one item may be written as that item. */
  private static List<Value> items(Value value) {
    if (value instanceof Value.Arr list) {
      return list.items();
    }
    return value instanceof Value.Null ? List.of() : List.of(value);
  }

  private static String text(Value value) {
    if (value instanceof Value.Num number) {
      return number.digits();
    }
    return value instanceof Value.Text text ? text.text() : "";
  }
}
