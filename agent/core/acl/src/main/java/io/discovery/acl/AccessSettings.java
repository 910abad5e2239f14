package io.discovery.acl;

/**
 * The settings of access control that client agents adopt from their servers.
 *
 * @param enforcing false: what only the connection's identity would forbid is allowed and recorded.
 *     Tokens are enforced in any case
 * @param certnames whether a certificate is limited to its own node and its policies
 * @param acls whether tokens decide
 * @param defaultAllow whether a token may do what no rule mentions
 */
public record AccessSettings(
    boolean enforcing, boolean certnames, boolean acls, boolean defaultAllow) {
  /** The same settings if no token counts. */
  public AccessSettings withoutAcls() {
    return new AccessSettings(enforcing, certnames, false, defaultAllow);
  }

  /** The same settings in that mode. */
  public AccessSettings withEnforcing(boolean mode) {
    return mode == enforcing ? this : new AccessSettings(mode, certnames, acls, defaultAllow);
  }
}
