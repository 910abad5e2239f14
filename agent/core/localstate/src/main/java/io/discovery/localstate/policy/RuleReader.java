package io.discovery.localstate.policy;

import io.discovery.catalog.acl.AclRule;
import io.discovery.document.DocumentException;
import io.discovery.document.Fields;
import io.discovery.document.HclDocument;
import io.discovery.document.Problem;
import io.discovery.document.Problems;
import io.discovery.document.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reads Consul's rule language. The result must not be used if there are problems. */
public final class RuleReader {
  /** Rules of one policy. Every agent that sees a token holds its rules in memory. */
  public static final int MAX_RULES = 4096;

  /** Resources of the service mesh: valid, so that Consul's policies load, and without effect. */
  private static final List<String> MESH_ONLY = List.of("mesh", "peering");

  /** Likewise, with names. */
  private static final List<String> MESH_ONLY_NAMED = List.of("identity", "identity_prefix");

  private final Problems problems;
  private final List<AclRule> rules = new ArrayList<>();

  private RuleReader(Problems problems) {
    this.problems = problems;
  }

  /** Reads rules in HCL or JSON. Positions of problems refer to the text. */
  public static List<AclRule> read(String text, Problems problems) {
    try {
      return read(
          HclDocument.readObject(problems.source(), text.getBytes(StandardCharsets.UTF_8)),
          problems);
    } catch (DocumentException e) {
      Problem p = e.problem();
      problems.add(p.at(), p.key(), p.value(), p.reason(), p.remedy());
      return List.of();
    }
  }

  /** Reads rules that are part of a parsed document. */
  public static List<AclRule> read(Value.Obj rules, Problems problems) {
    return new RuleReader(problems).all(Fields.of(rules, problems));
  }

  private List<AclRule> all(Fields fields) {
    for (AclRule.Resource resource : AclRule.Resource.values()) {
      String key = resource.name().toLowerCase(Locale.ROOT);
      if (resource.isNamed()) {
        named(fields, key, resource, /* prefix= */ false);
        named(fields, key + "_prefix", resource, /* prefix= */ true);
      } else {
        optionalLevel(fields, key)
            .ifPresent(level -> rules.add(new AclRule(resource, "", true, level)));
      }
    }
    MESH_ONLY.forEach(key -> optionalLevel(fields, key));
    for (String key : MESH_ONLY_NAMED) {
      // They have the form of rules for services. Another reader checks them and keeps them.
      new RuleReader(problems).named(fields, key, AclRule.Resource.SERVICE, /* prefix= */ false);
    }
    if (rules.size() > MAX_RULES) {
      fields.refuse(
          "",
          "the policy has " + rules.size() + " rules, but at most " + MAX_RULES + " are allowed",
          "use prefixes, or split the policy");
    }
    fields.finish();
    return List.copyOf(rules);
  }

  private void named(Fields fields, String key, AclRule.Resource resource, boolean prefix) {
    Value value = fields.raw(key);
    if (value == null) {
      return;
    }
    for (Value.Obj names : blocks(key, value)) {
      names
          .members()
          .forEach((name, member) -> {
            for (Value.Obj block : blocks(key, member.value())) {
              Fields body = Fields.of(block, key, problems);
              level(body, "policy", resource == AclRule.Resource.KEY)
                  .ifPresent(level -> rules.add(new AclRule(resource, name, prefix, level)));
              if (resource == AclRule.Resource.SERVICE) {
                optionalLevel(body, "intentions");
              }
              body.finish();
            }
          });
    }
  }

  /** One object, or a list of them: repeated blocks, and the JSON that converters make of HCL. */
  private List<Value.Obj> blocks(String key, Value value) {
    List<Value.Obj> blocks = new ArrayList<>();
    for (Value each : value instanceof Value.Arr list ? list.items() : List.of(value)) {
      if (each instanceof Value.Obj block) {
        blocks.add(block);
      } else {
        problems.add(
            each.at(),
            key,
            "",
            "needs a name and a policy",
            "write %1$s \"NAME\" { policy = \"read\" }, or in JSON \"%1$s\": {\"NAME\": {\"policy\": \"read\"}}"
                .formatted(key));
      }
    }
    return blocks;
  }

  private static Optional<AclRule.Level> optionalLevel(Fields fields, String key) {
    return fields.text(key, "").isEmpty()
        ? Optional.empty()
        : level(fields, key, /* listable= */ false);
  }

  private static Optional<AclRule.Level> level(Fields fields, String key, boolean listable) {
    String text = fields.raw(key) instanceof Value.Text ? fields.text(key, "") : "";
    for (AclRule.Level level : AclRule.Level.values()) {
      if (level.name().equalsIgnoreCase(text) && (listable || level != AclRule.Level.LIST)) {
        return Optional.of(level);
      }
    }
    fields.refuse(
        key,
        fields.has(key) ? "is not an access level" : "is missing",
        "write \"read\", " + (listable ? "\"list\", " : "") + "\"write\" or \"deny\"");
    return Optional.empty();
  }
}
