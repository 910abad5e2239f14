package io.discovery.catalog.acl;

import io.discovery.catalog.values.FoldedNames;
import java.util.List;

/**
 * One rule of a policy, such as {@code key_prefix "app/" { policy = "read" }}.
 *
 * @param name empty for a resource without names
 * @param prefix whether the rule covers all names that begin with {@code name}; true for a resource
 *     without names
 */
public record AclRule(Resource resource, String name, boolean prefix, Level level) {
  /** What a rule protects. The names of the constants are stored in the log. */
  public enum Resource {
    ACL,
    AGENT,
    EVENT,
    KEY,
    KEYRING,
    NODE,
    OPERATOR,
    QUERY,
    SERVICE,
    SESSION;

    /** Whether rules name instances of the resource, as opposed to {@code operator = "read"}. */
    public boolean isNamed() {
      return this != ACL && this != KEYRING && this != OPERATOR;
    }
  }

  /** What a rule allows, in rising precedence. The names of the constants are stored in the log. */
  public enum Level {
    READ,
    LIST,
    WRITE,
    DENY
  }

  /** The rules in HCL. */
  public static String text(List<AclRule> rules) {
    StringBuilder text = new StringBuilder();
    for (AclRule rule : rules) {
      String level = FoldedNames.fold(rule.level.name());
      text.append(FoldedNames.fold(rule.resource.name()));
      if (rule.resource.isNamed()) {
        text.append(rule.prefix ? "_prefix \"" : " \"")
            .append(rule.name.replace("\\", "\\\\").replace("\"", "\\\""))
            .append("\" {\n  policy = \"")
            .append(level)
            .append("\"\n}\n");
      } else {
        text.append(" = \"").append(level).append("\"\n");
      }
    }
    return text.toString();
  }
}
