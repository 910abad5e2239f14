package io.discovery.catalog;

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
}
