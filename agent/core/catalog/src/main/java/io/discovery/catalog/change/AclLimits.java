package io.discovery.catalog.change;

import io.discovery.catalog.acl.AclState;
import io.discovery.catalog.codec.StateStream;
import org.jspecify.annotations.Nullable;

/**
 * Bounds of the ACL state. They decide whether a command is refused, so a change needs a feature
 * level.
 */
final class AclLimits {
  /**
   * Several tokens for each of ten thousand machines. Each creation scans them for expired ones.
   */
  static final int MAX_TOKENS = 65_536;

  /** One policy for each of ten thousand machines, and some more. A lookup by name scans them. */
  static final int MAX_POLICIES = 16_384;

  /** Roles group tokens, so there are far fewer. A lookup by name scans them. */
  static final int MAX_ROLES = 4_096;

  /** Links and identities of one token or role; bounds the work to resolve a token. */
  static final int MAX_GRANTS = 256;

  /**
   * Servers whose declarations are kept. The oldest is dropped, so replaced servers do not add up.
   */
  static final int MAX_DECLARATIONS = 16;

  /** Encoded size of one declaration, bytes. It must fit into one record of a snapshot. */
  static final int MAX_DECLARATION_BYTES = StateStream.MAX_RECORD_BYTES / 2;

  /**
   * Memory of the ACL state, bytes. It bounds updates, which {@code StateSizeLimit} always accepts.
   */
  static final long MAX_BYTES = 96L << 20;

  private AclLimits() {}

  /** Why the state must not grow like this; null if it may. */
  static @Nullable String refusal(AclState before, AclState next) {
    if (next.tokens().size() > Math.max(MAX_TOKENS, before.tokens().size())) {
      return full(MAX_TOKENS + " tokens");
    }
    if (next.policies().size() > Math.max(MAX_POLICIES, before.policies().size())) {
      return full(MAX_POLICIES + " policies");
    }
    if (next.roles().size() > Math.max(MAX_ROLES, before.roles().size())) {
      return full(MAX_ROLES + " roles");
    }
    return next.bytes() > Math.max(MAX_BYTES, before.bytes())
        ? full((MAX_BYTES >> 20) + " MiB of tokens, policies and roles")
        : null;
  }

  private static String full(String limit) {
    return "a cluster can have at most " + limit + "; delete unused ones";
  }
}
