package io.discovery.acl;

import io.discovery.catalog.acl.AclRule.Resource;
import java.util.Locale;
import java.util.stream.Collectors;

/** Writes the policy that gives a machine what it lacks, as one line of Hiera data. */
public final class PolicyAdvice {
  /** Longest name of a policy, less the suffix that makes it unique, characters. */
  private static final int MAX_NAME = 128 - 9;

  /** The locks of watches with the scope {@code cluster}. */
  private static final String WATCHES = "discovery/watches/";

  private PolicyAdvice() {}

  /** An entry of {@code discovery::policies}. */
  public static String of(String certname, Requirement lacking) {
    String folder = lacking.resource() == Resource.KEY ? lockFolder(lacking) : "";
    if (!folder.isEmpty()) {
      // A lock begins with a read, but one policy must be enough.
      String rules =
          rule("key_prefix", folder, "write") + ", " + rule("session_prefix", "", "write");
      return entry("lock", certname, rules);
    }
    String resource = lacking.resource().name().toLowerCase(Locale.ROOT);
    String level = lacking.level().name().toLowerCase(Locale.ROOT);
    String rule =
        !lacking.resource().isNamed()
            ? resource + ": " + level
            : switch (lacking) {
              case Requirement.Named it -> rule(resource, it.name(), level);
              case Requirement.Prefix it -> rule(resource + "_prefix", it.prefix(), level);
              case Requirement.Any _ -> rule(resource + "_prefix", "", level);
              case Requirement.Instance it -> rule(resource, it.service(), level);
              case Requirement.Diagnostics it -> rule(resource, it.node(), level);
            };
    return entry(level + "-" + resource, certname, rule);
  }

  /** The folder of the lock that has this key; empty if the key is no lock. */
  private static String lockFolder(Requirement lacking) {
    String key =
        switch (lacking) {
          case Requirement.Named it -> it.name();
          case Requirement.Prefix it -> it.prefix();
          default -> "";
        };
    if (key.startsWith(WATCHES)) {
      return WATCHES;
    }
    return key.endsWith("/.lock") ? key.substring(0, key.lastIndexOf('/') + 1) : "";
  }

  /** Other rules get another name, because YAML keeps only the last of two equal ones. */
  private static String entry(String purpose, String certname, String rules) {
    String name = (purpose + "-" + certname).replaceAll("[^\\w-]", "_");
    return "%s-%08x: {certnames: %s, rules: {%s}}"
        .formatted(
            name.substring(0, Math.min(name.length(), MAX_NAME)),
            (certname + rules).hashCode(),
            quoted(certname),
            rules);
  }

  private static String rule(String kind, String name, String level) {
    return "%s: {%s: {policy: %s}}".formatted(kind, quoted(name), level);
  }

  /** A string of YAML in which Hiera interpolates nothing. */
  private static String quoted(String text) {
    return text.replace("%{", "%{literal('%')}{")
        .codePoints()
        .mapToObj(each ->
            each == '"' || each == '\\' || Character.isISOControl(each)
                ? "\\x%02x".formatted(each)
                : Character.toString(each))
        .collect(Collectors.joining("", "\"", "\""));
  }
}
