package io.discovery.acl;

import io.discovery.acl.Permissions.BuiltIn;
import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.acl.AclRule.Level;
import io.discovery.catalog.acl.AclRule.Resource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Combines the identities behind a request into its permissions. docs/operate/security.md has the
 * same as a table.
 */
public final class Grants {
  private static final Identity UNTRUSTED = Identity.of(BuiltIn.PUBLIC, BuiltIn.NONE);
  private static final Identity READER = Identity.of(BuiltIn.READ_ONLY, BuiltIn.NONE);

  /** Someone on call needs {@code why} and {@code status} without being root. */
  private static final Identity LOCAL =
      Identity.of(
          BuiltIn.PUBLIC.or(
              new RuleSet(List.of(new AclRule(Resource.AGENT, "", true, Level.READ)), false)),
          BuiltIn.NONE);

  private Grants() {}

  /**
   * The identity of a client of the HTTP API; null if policies decide, so that it must be resolved.
   */
  public static @Nullable Identity identity(Caller caller, AccessSettings settings) {
    return switch (caller) {
      case Caller.Agent _ -> Identity.TRUSTED;
      case Caller.LocalUser user when user.privileged() -> Identity.TRUSTED;
      case Caller.LocalUser user when user.reader() -> READER;
      case Caller.LocalUser user -> user.name().isEmpty() ? UNTRUSTED : LOCAL;
      case Caller.Host host -> host.trusted() ? Identity.TRUSTED : UNTRUSTED;
      case Caller.Remote remote -> Identity.of(remote.permissions(), BuiltIn.NONE);
      case Caller.Certificate _ ->
          settings.certnames() || settings.acls() ? null : Identity.TRUSTED;
    };
  }

  /** The permissions of an agent's own operations. */
  public static Grant ofAgent(AccessSettings settings, Identity agent) {
    return settings.acls()
        ? new Grant(
            agent.withAcls(),
            agent.withAcls(),
            agent.accessor(),
            agent.withoutAcls() == BuiltIn.ALL)
        : withoutAcls(settings, agent.withoutAcls());
  }

  private static Grant withoutAcls(AccessSettings settings, Permissions permitted) {
    return new Grant(permitted, settings.enforcing() ? permitted : BuiltIn.ALL, "", false);
  }

  /**
   * The permissions of a request to the HTTP API.
   *
   * @param client what the client's connection proves
   * @param agent the agent that received the request. Without a token, no client may do more than
   *     it
   * @param token ignored while ACLs are off
   */
  public static Grant ofRequest(
      AccessSettings settings, Identity client, Identity agent, Identity token) {
    Permissions connection = client.withoutAcls().and(agent.withoutAcls());
    if (!settings.acls()) {
      return withoutAcls(settings, connection);
    }
    boolean mayBootstrap = connection == BuiltIn.ALL || !settings.enforcing();
    if (!token.isAnonymous()) {
      return new Grant(token.withAcls(), token.withAcls(), token.accessor(), mayBootstrap);
    }
    Permissions open = token.withAcls().or(client.withAcls().and(agent.withAcls()));
    // Enabling ACLs with their default policy, allow, must not open what was closed without them.
    Permissions permitted = settings.defaultAllow() ? open.and(connection) : open;
    return new Grant(
        permitted, settings.enforcing() ? permitted : open, token.accessor(), mayBootstrap);
  }
}
