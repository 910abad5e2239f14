package io.discovery.acl;

import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.acl.AclRule.Level;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.values.FoldedNames;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The rules of several policies, evaluated as by Consul: a rule for the exact name decides, else
 * the rule with the longest prefix, else the default. Of two rules for the same name, deny wins
 * over write, write over list, and list over read. Names of nodes and services match in any case,
 * as in the catalog.
 */
public final class RuleSet implements Permissions {
  private final Map<Resource, Table> tables = new EnumMap<>(Resource.class);
  private final List<AclRule> rules;
  private final boolean defaultAllow;
  private final int hash;

  private record Table(NavigableMap<String, Level> exact, NavigableMap<String, Level> prefixes) {}

  /**
   * @param defaultAllow whether an operation without a rule is allowed; never applies to ACLs
   *     themselves
   */
  public RuleSet(List<AclRule> rules, boolean defaultAllow) {
    this.rules = List.copyOf(rules);
    this.defaultAllow = defaultAllow;
    for (AclRule rule : rules) {
      Table table =
          tables.computeIfAbsent(rule.resource(), _ -> new Table(new TreeMap<>(), new TreeMap<>()));
      Map<String, Level> byName = rule.prefix() ? table.prefixes() : table.exact();
      byName.merge(
          fold(rule.resource(), rule.name()), rule.level(), (a, b) -> a.compareTo(b) > 0 ? a : b);
    }
    hash = Objects.hash(tables, defaultAllow);
  }

  /** The rules as they were given. */
  public List<AclRule> rules() {
    return rules;
  }

  /** Whether an operation without a rule is allowed. */
  public boolean defaultAllow() {
    return defaultAllow;
  }

  private static String fold(Resource resource, String name) {
    return switch (resource) {
      case AGENT, NODE, SERVICE, SESSION -> FoldedNames.fold(name);
      case ACL, EVENT, KEY, KEYRING, OPERATOR, QUERY -> name;
    };
  }

  @Override
  public boolean allows(Requirement requirement) {
    return switch (requirement) {
      case Requirement.Named r -> allowsName(r.resource(), r.name(), r.level());
      case Requirement.Prefix r ->
          allowsPrefix(r.resource(), fold(r.resource(), r.prefix()), r.level());
      case Requirement.Any r -> allowsAny(r.resource(), r.level());
      case Requirement.Diagnostics r -> allowsName(Resource.AGENT, r.node(), Level.READ);
      case Requirement.Instance r ->
          allowsName(Resource.SERVICE, r.service(), Level.WRITE)
              || (r.nodeSuffices() && allowsName(Resource.NODE, r.node(), Level.WRITE));
    };
  }

  /** Whether a rule, and not the default, denies it. */
  boolean hasDenyRule(Requirement.Named read) {
    String name = fold(read.resource(), read.name());
    Table table = tables.get(read.resource());
    return table != null
        && !allows(read)
        && (table.exact().containsKey(name)
            || table.prefixes().keySet().stream().anyMatch(name::startsWith));
  }

  private boolean allowsName(Resource resource, String given, Level wanted) {
    String name = fold(resource, given);
    Table table = tables.get(resource);
    Level exact = table == null ? null : table.exact().get(name);
    return includes(exact == null ? byPrefix(resource, name) : exact, wanted);
  }

  private boolean allowsPrefix(Resource resource, String prefix, Level wanted) {
    Table table = tables.get(resource);
    return includes(byPrefix(resource, prefix), wanted)
        && (table == null
            || (allBelow(table.exact(), prefix, wanted)
                && allBelow(table.prefixes(), prefix, wanted)));
  }

  private static boolean allBelow(NavigableMap<String, Level> byName, String prefix, Level wanted) {
    for (Map.Entry<String, Level> rule : byName.tailMap(prefix).entrySet()) {
      if (!rule.getKey().startsWith(prefix)) {
        break;
      }
      if (!includes(rule.getValue(), wanted)) {
        return false;
      }
    }
    return true;
  }

  private boolean allowsAny(Resource resource, Level wanted) {
    Table table = tables.get(resource);
    return includes(byPrefix(resource, ""), wanted)
        || (table != null
            && Stream.concat(table.exact().values().stream(), table.prefixes().values().stream())
                .anyMatch(level -> includes(level, wanted)));
  }

  /** The level of the longest prefix of the name, or the default. */
  private Level byPrefix(Resource resource, String name) {
    Table table = tables.get(resource);
    if (table != null) {
      // The prefixes of a name sort before it, and the longest of them last.
      for (Map.Entry<String, Level> rule :
          table.prefixes().headMap(name, true).reversed().entrySet()) {
        if (name.startsWith(rule.getKey())) {
          return rule.getValue();
        }
      }
    }
    return defaultAllow && resource != Resource.ACL ? Level.WRITE : Level.DENY;
  }

  private static boolean includes(Level given, Level wanted) {
    return given != Level.DENY && given.compareTo(wanted) >= 0;
  }

  @Override
  public boolean equals(Object other) {
    return this == other
        || (other instanceof RuleSet that
            && hash == that.hash
            && defaultAllow == that.defaultAllow
            && tables.equals(that.tables));
  }

  @Override
  public int hashCode() {
    return hash;
  }
}
