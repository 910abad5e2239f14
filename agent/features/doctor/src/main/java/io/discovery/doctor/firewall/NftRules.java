package io.discovery.doctor.firewall;

import io.discovery.document.DocumentException;
import io.discovery.document.JsonDocument;
import io.discovery.document.Position;
import io.discovery.document.Value;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The output of {@code nft -j list ruleset}; see libnftables-json(5). */
public final class NftRules extends Ruleset {
  private static final Value NOTHING = new Value.Null(Position.START);

  /** Statements that neither test the packet nor end the rule. */
  private static final Set<String> CONTINUING = Set.of("counter", "log", "mangle", "ct helper");

  /** Headers that no packet of TCP or UDP has. */
  private static final Set<String> OTHER_HEADERS =
      Set.of("ah", "comp", "dccp", "esp", "icmp", "icmpv6", "igmp", "sctp", "udplite");

  /** The statements of each rule, by family, table and name of the chain. */
  private final Map<String, List<List<Value>>> chains = new HashMap<>();

  private final Map<String, List<Value>> sets = new HashMap<>();
  private final List<BaseChain> baseChains = new ArrayList<>();
  private final Map<String, Match> dormant = new HashMap<>();

  /**
   * Parses the rules.
   *
   * @param iptables the chains that are left out, because nft shows their conditions only by name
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
          if (text(get(object, "hook")).equals("input")
              && text(get(object, "type")).equals("filter")
              && (family.equals("inet") || !iptables.has(text(get(object, "table")), name))) {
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
  }

  /** nft 1.0.6 prints an arbitrary text in place of a single flag. */
  private static Match isDormant(Value table) {
    return items(get(table, "flags")).stream()
        .map(
            flag ->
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
        .filter(each -> each.name().startsWith("inet ") || each.name().startsWith(family))
        .toList();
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
          default -> _ -> Match.MAYBE;
        };
    return elements(table, right).stream()
        .map(each -> kind(each).equals("elem") ? get(get(each, "elem"), "val") : each)
        .map(each -> isUnknownSet(each) ? Match.MAYBE : matches.apply(each))
        .reduce(Match.NO, Match::or)
        .negatedIf(negated);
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
