package io.discovery.localstate.parser;

import io.discovery.catalog.registry.Check;
import io.discovery.document.Fields;
import io.discovery.localstate.definition.AnnouncePolicy;
import io.discovery.localstate.intervention.Intervention;
import java.nio.charset.StandardCharsets;

/** The rules for ids and names. */
final class NameRules {
  /** Maximum length of an id or name, in characters: four times the length of a DNS label. */
  static final int LONGEST = 255;

  /** Longest DNS label, RFC 1035 section 2.3.4. */
  private static final int MAX_LABEL = 63;

  private NameRules() {}

  /** Refuses names that would break logs, paths or limits. */
  static void validate(Fields fields, String key, String name) {
    if (name.length() > LONGEST) {
      fields.refuse(key, "is longer than " + LONGEST + " characters", "shorten it");
      return;
    }
    for (int i = 0; i < name.length(); i++) {
      if (Character.isISOControl(name.charAt(i))) {
        fields.refuse(key, "contains a control character", "use letters, digits and dashes");
        return;
      }
    }
    if (!name.equals(name.strip())) {
      fields.refuse(key, "begins or ends with whitespace", "remove the whitespace");
    }
  }

  /** Refuses ids that are reserved for checks of the cluster and of the agent. */
  static void refuseReserved(Fields fields, String key, String checkId) {
    if (checkId.equals(Check.SERF_HEALTH)) {
      fields.refuse(key, "is the id of the cluster's own check", "choose another id");
    }
    if (AnnouncePolicy.isCheckId(checkId)) {
      fields.refuse(
          key,
          "the prefix \""
              + AnnouncePolicy.CHECK_PREFIX
              + "\" is reserved for the agent's own checks, so this id is not allowed",
          "choose another id");
    }
    if (Intervention.Key.ofCheck(checkId) != null) {
      fields.refuse(
          key, "the prefix of this id is reserved for the agent's own checks", "choose another id");
    }
  }

  /**
   * Adds a notice if DNS cannot answer the name, or resolvers may refuse it, and suggests another.
   * Resolvers accept underscores.
   */
  static void noticeUnlessDnsLabel(Fields fields, String key, String name) {
    String normal = dnsForm(name);
    if (normal.equals(name)) {
      return;
    }
    String offer = normal.isEmpty() ? "use letters, digits and dashes" : "use " + normal;
    if (name.contains(".") || name.getBytes(StandardCharsets.UTF_8).length > MAX_LABEL) {
      fields.notice(key, "cannot be looked up in DNS, because it is not a valid DNS label", offer);
    } else if (!name.matches("\\w[\\w-]*")) {
      fields.notice(key, "is not a valid host name, so resolvers may refuse to look it up", offer);
    }
  }

  /**
   * The nearest DNS label: letters, digits and inner dashes, at most 63; empty if no character is
   * left.
   */
  static String dnsForm(String name) {
    StringBuilder label = new StringBuilder(name.length());
    for (int i = 0; i < name.length() && label.length() < MAX_LABEL; i++) {
      char c = name.charAt(i);
      boolean plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
      if (plain) {
        label.append(c);
      } else if (!label.isEmpty()) {
        label.append('-');
      }
    }
    int end = label.length();
    while (end > 0 && label.charAt(end - 1) == '-') {
      end--;
    }
    label.setLength(end);
    return label.toString();
  }
}
