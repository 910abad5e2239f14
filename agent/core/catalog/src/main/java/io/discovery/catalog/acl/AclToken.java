package io.discovery.catalog.acl;

import io.discovery.catalog.values.Sha256;
import java.nio.charset.StandardCharsets;

/**
 * A token without its secret. Times are wall-clock times in ms since the epoch: cluster time stops
 * while no server runs, which would extend the life of a token.
 *
 * @param accessorId the public id
 * @param secretHash see {@link #hash}
 * @param local stored for Consul's clients; it has no effect in a single datacenter
 * @param expiresAt 0: never
 */
public record AclToken(
    String accessorId,
    String secretHash,
    String description,
    AclGrants grants,
    boolean local,
    long createdAt,
    long expiresAt) {
  /** Accessor of the token that applies to requests without one, as in Consul. */
  public static final String ANONYMOUS_ID = "00000000-0000-0000-0000-000000000002";

  /** The public secret of that token. */
  public static final String ANONYMOUS_SECRET = "anonymous";

  /** Asks for authorization by the connection instead of a token. No token has this secret. */
  public static final String LOCAL_SECRET = "local";

  /** Its hash is a literal, so that an agent without ACLs loads no security provider at start. */
  public static final AclToken ANONYMOUS =
      new AclToken(
          ANONYMOUS_ID,
          "2f183a4e64493af3f377f745eda502363cd3e7ef6e4d266d444758de0a85fcc8",
          "Anonymous Token",
          AclGrants.NONE,
          false,
          0,
          0);

  /** SHA-256 of a secret, hexadecimal. Secrets are random UUIDs, so they need no salt. */
  public static String hash(String secret) {
    return Sha256.hex(secret.getBytes(StandardCharsets.UTF_8));
  }

  /** A token that allows everything and never expires. */
  public static AclToken management(
      String accessorId, String secret, String description, long now) {
    return new AclToken(
        accessorId,
        hash(secret),
        description,
        AclGrants.ofPolicies(AclPolicy.MANAGEMENT_ID),
        false,
        now,
        0);
  }

  /** Whether the token is no longer valid at this time. */
  public boolean isExpired(long now) {
    return expiresAt != 0 && expiresAt <= now;
  }

  /** The same token with the two properties that an update can change. */
  public AclToken with(String newDescription, AclGrants newGrants) {
    return new AclToken(
        accessorId, secretHash, newDescription, newGrants, local, createdAt, expiresAt);
  }
}
