package io.discovery.acl;

import java.util.Locale;
import java.util.stream.Collectors;

/** Writes the policy that gives a machine what it lacks, as one line of Hiera data. */
public final class PolicyAdvice {
  /** Longest name of a policy, characters. */
  private static final int MAX_NAME = 128;

  private PolicyAdvice() {}

  /** An entry of {@code discovery::policies}. */
  public static String of(String certname, Requirement lacking) {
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
    String name = String.join("-", level, resource, certname).replaceAll("[^\\w-]", "_");
    return "%s: {certnames: %s, rules: {%s}}"
        .formatted(name.substring(0, Math.min(name.length(), MAX_NAME)), quoted(certname), rule);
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
