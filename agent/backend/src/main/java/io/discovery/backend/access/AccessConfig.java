package io.discovery.backend.access;

import io.discovery.acl.AccessSettings;
import io.discovery.os.AddressRange;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The configuration keys {@code access}, {@code acl} and {@code audit}.
 *
 * @param enforcing null: a server is enforcing, and a client agent has the mode of its servers
 * @param serverCertnames in lower case; if there are any, only these are servers
 * @param certnames whether certificates identify machines, each of which is limited to its own node
 * @param allowedHosts further values of the header {@code Host}, in lower case
 * @param allowedOrigins sites whose pages may write, in lower case
 * @param maxStale for how long policies and tokens hold without a leader
 * @param audit null: there is no audit log
 */
public record AccessConfig(
    @Nullable Boolean enforcing,
    Set<String> serverCertnames,
    boolean certnames,
    List<AddressRange> trustedAddresses,
    Set<String> trustedUsers,
    Set<String> allowedHosts,
    Set<String> allowedOrigins,
    Duration maxStale,
    Acl acl,
    @Nullable Audit audit) {
  /** The default of {@code maxStale}: an outage of a night does not lock anybody out. */
  public static final Duration MAX_STALE = Duration.ofHours(24);

  /**
   * Consul's ACLs.
   *
   * @param keyList whether reading a tree of keys requires the level {@code list}
   * @param persistTokens whether tokens that are set over HTTP survive a restart
   * @param initialManagement secret of a management token that the servers create, or empty
   * @param downDeny whether {@code down_policy} is {@code deny}; it takes effect as {@code
   *     maxStale}
   */
  public record Acl(
      boolean enabled,
      boolean defaultAllow,
      boolean keyList,
      boolean persistTokens,
      String initialManagement,
      Map<AgentTokens.Kind, String> tokens,
      boolean downDeny) {
    /** Without the secrets. */
    @Override
    public String toString() {
      return "Acl";
    }
  }

  /**
   * The audit log.
   *
   * @param path relative to the data directory, or absolute
   * @param maxFiles number of rotated files that are kept
   */
  public record Audit(Path path, long rotateBytes, int maxFiles) {}

  /** The settings of this configuration in a mode. */
  public AccessSettings settings(boolean mode) {
    return new AccessSettings(mode, certnames, acl.enabled(), acl.defaultAllow());
  }
}
