package io.discovery.acceptance.differential;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Generates the rules of a policy, in the forms of HCL and JSON that Consul's decoder takes. */
final class AclRuleTexts {
  private static final List<String> NODES = List.of("db1", "db2", "db", Peers.NODE, "node");

  /** The names in rules, by resource: those of objects, and prefixes of them. */
  private static final Map<String, List<String>> NAMES =
      Map.of(
          "key", List.of("app", "app/", "app/db/", "app/db/port", "app/name", "top"),
          "node", NODES,
          "session", NODES,
          "agent", NODES,
          "service", List.of("web", "web-api", "we", "sql", "local", "consul"),
          "event", List.of("deploy", "deploy-web", "de"),
          "query", List.of("find-web", "find", "near"));

  private static final List<String> NAMED_BY_NODE_OR_SERVICE =
      List.of("agent", "node", "service", "session");

  /**
   * @param name ignored if the resource has no names
   * @param members of the block, or the one level
   */
  private record Rule(String keyword, String name, Map<String, String> members) {
    boolean isNamed() {
      return !members.containsKey("");
    }
  }

  private AclRuleTexts() {}

  /** Returns rules for some of these resources. */
  static String generate(Case current, List<String> resources) {
    List<Rule> rules = new ArrayList<>();
    Set<String> unnamed = new HashSet<>();
    for (int left = current.random().nextInt(7); left > 0; left--) {
      String resource = current.oneOf(resources);
      if (NAMES.containsKey(resource)) {
        rules.add(named(current, resource));
      } else if (unnamed.add(resource)) {
        rules.add(new Rule(resource, "", Map.of("", level(current, resource))));
      }
    }
    if (current.chance(8)) {
      rules.add(unusual(current));
    }
    if (rules.stream()
        .map(Rule::keyword)
        .toList()
        .containsAll(List.of("key_prefix", "KEY_PREFIX"))) {
      current.trait("a keyword in two spellings");
    }
    return current.chance(65) ? hcl(current, rules) : json(current, rules);
  }

  private static Rule named(Case current, String resource) {
    boolean prefix = current.chance(60);
    String name =
        current.chance(prefix ? 55 : 3)
            ? ""
            : current.oneOf(NAMES.getOrDefault(resource, List.of()));
    if (!name.isEmpty() && current.chance(4)) {
      name = name.toUpperCase(Locale.ROOT);
      if (NAMED_BY_NODE_OR_SERVICE.contains(resource)) {
        current.trait("a node or service in another case");
      }
    }
    Map<String, String> members = new LinkedHashMap<>();
    members.put(current.chance(3) ? "Policy" : "policy", level(current, resource));
    if (resource.equals("service") && current.chance(15)) {
      members.put("intentions", current.oneOf("read", "write", "deny", ""));
    }
    return new Rule(resource + (prefix ? "_prefix" : ""), name, members);
  }

  private static String level(Case current, String resource) {
    String level =
        current.oneOf(
            "read", "read", "write", "write", "deny", resource.equals("key") ? "list" : "read");
    if (current.chance(1)) {
      current.trait("a level in capitals");
      return level.toUpperCase(Locale.ROOT);
    }
    return level;
  }

  /** A mistake, or a rule of a later version. */
  private static Rule unusual(Case current) {
    Map<String, String> read = Map.of("policy", "read");
    List<Rule> unknown =
        List.of(
            new Rule("keys", "app", read),
            new Rule("namespace", "default", read),
            new Rule("key", "other", Map.of("policy", "read", "note", "x")));
    if (current.chance(25)) {
      current.trait("an unknown word in the rules");
      Rule rule = current.oneOf(unknown);
      // The order of Map.of changes from run to run.
      return new Rule(rule.keyword(), rule.name(), new TreeMap<>(rule.members()));
    }
    return current.oneOf(
        List.of(
            new Rule("mesh", "", Map.of("", "write")),
            new Rule("peering", "", Map.of("", "read")),
            new Rule("identity", "web", read),
            new Rule("identity_prefix", "", read),
            new Rule("KEY_PREFIX", "app/d", read),
            new Rule("key", "ü \"x\"", read),
            new Rule("node", "other", Map.of("policy", "list")),
            new Rule("key", "other", Map.of("policy", "all")),
            new Rule("key", "other", Map.of("policy", "")),
            new Rule("service", "other", Map.of("intentions", "read"))));
  }

  private static String hcl(Case current, List<Rule> rules) {
    StringJoiner text =
        new StringJoiner(
            current.oneOf("\n", "\n", " ", "\r\n", " # why\n", " // why\n", " /* why */ "));
    for (Rule rule : rules) {
      if (!rule.isNamed()) {
        text.add(rule.keyword() + " = " + Shape.quoted(rule.members().getOrDefault("", "")));
        continue;
      }
      String name =
          rule.name().matches("[a-z]+") && current.chance(10)
              ? rule.name()
              : Shape.quoted(rule.name());
      String form =
          current.oneOf(
              "%s %s { %s }",
              "%s %s { %s }",
              "%s %s {\n  %s\n}",
              "\"%s\" %s { %s }",
              "%s { %s { %s } }",
              "%s = { %s = { %s } }");
      text.add(
          form.formatted(
              rule.keyword(), name, members(rule, "%s = %s", current.oneOf("\n", ", "))));
    }
    return text.toString();
  }

  private static String json(Case current, List<Rule> rules) {
    boolean lists = current.chance(40);
    Map<String, Map<String, String>> blocks = new LinkedHashMap<>();
    StringJoiner text = new StringJoiner(", ", current.oneOf("{", "\n {"), "}");
    for (Rule rule : rules) {
      if (rule.isNamed()) {
        String body = "{" + members(rule, "\"%s\": %s", ", ") + "}";
        blocks
            .computeIfAbsent(rule.keyword(), _ -> new LinkedHashMap<>())
            .put(Shape.quoted(rule.name()), lists ? "[" + body + "]" : body);
      } else {
        text.add("\"%s\": \"%s\"".formatted(rule.keyword(), rule.members().get("")));
      }
    }
    blocks.forEach((keyword, byName) -> {
      StringJoiner names =
          lists ? new StringJoiner("}, {", "[{", "}]") : new StringJoiner(", ", "{", "}");
      byName.forEach((name, body) -> names.add(name + ": " + body));
      text.add("\"" + keyword + "\": " + names);
    });
    return text.toString();
  }

  private static String members(Rule rule, String form, String separator) {
    return rule.members().entrySet().stream()
        .map(each -> form.formatted(each.getKey(), Shape.quoted(each.getValue())))
        .collect(Collectors.joining(separator));
  }
}
