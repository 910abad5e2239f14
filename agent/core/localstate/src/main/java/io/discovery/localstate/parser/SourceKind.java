package io.discovery.localstate.parser;

import io.discovery.document.Keys;
import io.discovery.document.Value;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What a file in a configuration directory contains. */
public enum SourceKind {
  /** Services and checks, or only unknown keys, which the definition parser then reports. */
  DEFINITIONS,
  /** The agent's own configuration only. */
  CONFIG,
  /** Both, in one object. */
  BOTH;

  /** Top-level keys of definitions. */
  public static final List<String> DEFINITION_KEYS =
      List.of("service", "services", "check", "checks");

  /**
   * Determines the kind from the top-level keys.
   *
   * @param configKeys the known keys of the agent's configuration
   */
  public static SourceKind classify(Value.Obj top, Collection<String> configKeys) {
    boolean definitions = hasAny(top, DEFINITION_KEYS);
    boolean config = hasAny(top, configKeys);
    if (!config) {
      return DEFINITIONS;
    }
    return definitions ? BOTH : CONFIG;
  }

  private static boolean hasAny(Value.Obj top, Collection<String> keys) {
    Set<String> folded = new HashSet<>();
    for (String key : keys) {
      folded.add(Keys.fold(key));
    }
    for (String key : top.members().keySet()) {
      if (folded.contains(Keys.fold(key))) {
        return true;
      }
    }
    return false;
  }
}
