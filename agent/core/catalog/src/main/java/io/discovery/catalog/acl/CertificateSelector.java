package io.discovery.catalog.acl;

import io.discovery.catalog.values.FoldedNames;
import java.util.List;

/**
 * The certificates to which a policy applies: those that match any entry.
 *
 * @param certnames patterns in any case, in which {@code *} matches any characters, dots included
 * @param roles values of the extension {@code pp_role}
 * @param authRoles values of the extension {@code pp_auth_role}
 */
public record CertificateSelector(
    List<String> certnames, List<String> roles, List<String> authRoles) {
  /** Matches no certificate. */
  public static final CertificateSelector NONE =
      new CertificateSelector(List.of(), List.of(), List.of());

  public CertificateSelector {
    certnames = List.copyOf(certnames);
    roles = List.copyOf(roles);
    authRoles = List.copyOf(authRoles);
  }

  /** Whether a certificate is selected. An extension that it does not have is empty. */
  public boolean matches(String certname, String role, String authRole) {
    String folded = FoldedNames.fold(certname);
    return (!role.isEmpty() && roles.contains(role))
        || (!authRole.isEmpty() && authRoles.contains(authRole))
        || certnames.stream().anyMatch(each -> matchesPattern(FoldedNames.fold(each), folded));
  }

  static boolean matchesPattern(String pattern, String name) {
    String[] literals = pattern.split("\\*", -1);
    if (literals.length == 1) {
      return pattern.equals(name);
    }
    int from = literals[0].length();
    for (int i = 1; i < literals.length - 1; i++) {
      int found = name.indexOf(literals[i], from);
      if (found < 0) {
        return false;
      }
      from = found + literals[i].length();
    }
    String last = literals[literals.length - 1];
    return name.startsWith(literals[0])
        && name.endsWith(last)
        && from + last.length() <= name.length();
  }
}
