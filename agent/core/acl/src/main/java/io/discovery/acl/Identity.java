package io.discovery.acl;

import io.discovery.acl.Permissions.BuiltIn;
import io.discovery.catalog.acl.AclToken;

/**
 * What the holder of a {@link Credential} may do.
 *
 * @param withoutAcls its permissions while {@code acl.enabled} is off
 * @param withAcls its permissions while it is on
 * @param accessor accessor id of its token, or empty
 * @param expiresAt when it must be resolved again, ms since the epoch
 */
public record Identity(
    Permissions withoutAcls, Permissions withAcls, String accessor, long expiresAt) {
  /** The time at which an identity without an end expires. */
  public static final long NEVER = Long.MAX_VALUE;

  /** A token that does not exist, or an agent without any proof. */
  public static final Identity UNKNOWN = of(BuiltIn.NONE, BuiltIn.NONE);

  /** A server. */
  public static final Identity SERVER = of(BuiltIn.ALL, BuiltIn.ALL);

  /** A machine that is trusted with everything, unless tokens decide. */
  public static final Identity TRUSTED = of(BuiltIn.ALL, BuiltIn.NONE);

  /** An identity without a token. */
  public static Identity of(Permissions withoutAcls, Permissions withAcls) {
    return new Identity(withoutAcls, withAcls, "", NEVER);
  }

  /** Whether the credential proves anything. */
  public boolean isKnown() {
    return withoutAcls != BuiltIn.NONE || withAcls != BuiltIn.NONE;
  }

  /** Whether this is the token of requests without a token. */
  public boolean isAnonymous() {
    return accessor.equals(AclToken.ANONYMOUS_ID);
  }

  /** The same identity with further permissions. */
  public Identity plus(Permissions more) {
    return new Identity(withoutAcls.or(more), withAcls.or(more), accessor, expiresAt);
  }
}
