package io.discovery.catalog.acl;

import io.discovery.catalog.values.FoldedNames;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;

/**
 * A named set of rules. Rules are replicated in parsed form, so servers of different versions
 * cannot read them differently.
 *
 * @param text the rules as their author wrote them
 * @param datacenters where the policy applies to tokens; empty: everywhere
 * @param file the file that declares it; empty if it was created through the API
 */
public record AclPolicy(
    String id,
    String name,
    String description,
    String text,
    List<AclRule> rules,
    List<String> datacenters,
    CertificateSelector certificates,
    String file,
    Reservation reservation) {

  /** Id of the built-in policy {@code global-management}, as in Consul. */
  public static final String MANAGEMENT_ID = "00000000-0000-0000-0000-000000000001";

  /** Id of the built-in policy that reads everything, as in Consul. */
  public static final String READ_ONLY_ID = "00000000-0000-0000-0000-000000000002";

  /** Begins the names of templates, and of no policy that a user creates. */
  public static final String BUILT_IN_PREFIX = "builtin/";

  /** Name of the policy with {@link #READ_ONLY_ID}. */
  public static final String READ_ONLY_NAME = BUILT_IN_PREFIX + "global-read-only";

  public AclPolicy {
    rules = List.copyOf(rules);
    datacenters = List.copyOf(datacenters);
  }

  /** A policy that reserves nothing. */
  public AclPolicy(
      String id,
      String name,
      String description,
      String text,
      List<AclRule> rules,
      List<String> datacenters,
      CertificateSelector certificates,
      String file) {
    this(id, name, description, text, rules, datacenters, certificates, file, Reservation.NONE);
  }

  /** The same policy with a reservation for its certificates. */
  public AclPolicy with(Reservation reserved) {
    return new AclPolicy(
        id, name, description, text, rules, datacenters, certificates, file, reserved);
  }

  /** Whether the policy reserves a name. */
  public boolean reserves() {
    return !reservation.services().isEmpty();
  }

  /** A policy of a file. Its id depends only on its name, so it is the same on all servers. */
  public static AclPolicy ofFile(
      String name,
      String description,
      String text,
      List<AclRule> rules,
      CertificateSelector certificates,
      String file) {
    return new AclPolicy(
        fileId(name), name, description, text, rules, List.of(), certificates, file);
  }

  public static String fileId(String name) {
    String hex = AclToken.hash("policy " + FoldedNames.fold(name));
    return new UUID(
            HexFormat.fromHexDigitsToLong(hex, 0, 16), HexFormat.fromHexDigitsToLong(hex, 16, 32))
        .toString();
  }

  /** Whether a file declares the policy. */
  public boolean isFromFile() {
    return !file.isEmpty();
  }

  public static AclPolicy management() {
    return builtIn(
        MANAGEMENT_ID,
        "global-management",
        "Built-in policy that allows everything",
        AclRule.Level.WRITE);
  }

  static AclPolicy readOnly() {
    return builtIn(
        READ_ONLY_ID, READ_ONLY_NAME, "Built-in policy that reads everything", AclRule.Level.READ);
  }

  private static AclPolicy builtIn(
      String id, String name, String description, AclRule.Level level) {
    List<AclRule> rules = new ArrayList<>();
    for (AclRule.Resource resource : AclRule.Resource.values()) {
      rules.add(new AclRule(resource, "", true, level));
    }
    return new AclPolicy(
        id, name, description, AclRule.text(rules), rules, List.of(), CertificateSelector.NONE, "");
  }
}
