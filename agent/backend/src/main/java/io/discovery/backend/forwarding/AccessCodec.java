package io.discovery.backend.forwarding;

import io.discovery.acl.AccessSettings;
import io.discovery.acl.Caller;
import io.discovery.acl.Credential;
import io.discovery.acl.Identity;
import io.discovery.acl.Permissions;
import io.discovery.acl.RuleSet;
import io.discovery.catalog.acl.AclRule;
import io.discovery.rpc.Wire;
import io.discovery.rpc.wire.AgentAccessMessage;
import io.discovery.rpc.wire.AuthorizeRequest;
import io.discovery.rpc.wire.CallerMessage;
import io.discovery.rpc.wire.IdentityMessage;
import io.discovery.rpc.wire.PermissionsMessage;
import io.discovery.rpc.wire.RemoteCallerMessage;
import java.util.Set;

/**
 * Encodes and decodes the bodies of AUTHORIZE ({@code access.proto}). Decoding throws {@link
 * IllegalArgumentException} for invalid bytes.
 */
public final class AccessCodec {
  private AccessCodec() {}

  /** Encodes a call that asks for the identity of a token or certificate. */
  public static byte[] resolve(Credential credential) {
    AuthorizeRequest.Builder m = AuthorizeRequest.newBuilder();
    switch (credential) {
      case Credential.Token token -> m.setToken(token.secret());
      case Credential.Certificate certificate -> m.setCertificate(message(certificate.holder()));
      case Credential.Agent _ -> throw new IllegalArgumentException("only servers resolve agents");
    }
    return m.build().toByteArray();
  }

  /**
   * Encodes a call that asks for the {@link AgentAccess} of the caller.
   *
   * @param seen the server waits while its ACL state has this index
   */
  public static byte[] follow(String dnsToken, long seen) {
    return AuthorizeRequest.newBuilder().setDnsToken(dnsToken).setSeen(seen).build().toByteArray();
  }

  /** Encodes the reply to {@link #resolve}. */
  public static byte[] encode(Identity identity) {
    return message(identity).toByteArray();
  }

  /** Encodes the reply to {@link #follow}. */
  public static byte[] encode(AgentAccess access) {
    AccessSettings settings = access.settings();
    return AgentAccessMessage.newBuilder()
        .setIndex(access.index())
        .setEnforcing(settings.enforcing())
        .setCertnames(settings.certnames())
        .setAcls(settings.acls())
        .setDefaultAllow(settings.defaultAllow())
        .setAgent(message(access.agent()))
        .setDns(message(access.dns()))
        .addAllServers(access.servers())
        .build()
        .toByteArray();
  }

  /** Decodes the reply to {@link #resolve}. */
  public static Identity decodeIdentity(byte[] body) {
    return identity(Wire.parse("identity", IdentityMessage::parseFrom, body));
  }

  /** Decodes the reply to {@link #follow}. */
  public static AgentAccess decodeAccess(byte[] body) {
    AgentAccessMessage m = Wire.parse("permissions", AgentAccessMessage::parseFrom, body);
    return new AgentAccess(
        m.getIndex(),
        new AccessSettings(m.getEnforcing(), m.getCertnames(), m.getAcls(), m.getDefaultAllow()),
        identity(m.getAgent()),
        identity(m.getDns()),
        Set.copyOf(m.getServersList()));
  }

  static CallerMessage message(Caller caller) {
    CallerMessage.Builder m = CallerMessage.newBuilder();
    switch (caller) {
      case Caller.Agent c -> m.setAgent(c.node());
      case Caller.LocalUser c ->
          m.setLocalUser(c.name()).setTrusted(c.privileged()).setReadsNoKey(!c.reader());
      case Caller.Certificate c ->
          m.setCertname(c.certname()).setRole(c.role()).setAuthRole(c.authRole());
      case Caller.Remote c ->
          m.setRemote(
              RemoteCallerMessage.newBuilder()
                  .setDatacenter(c.datacenter())
                  .setClient(c.client())
                  .setPermissions(c.permissions().name()));
      case Caller.Host c -> m.setHost(c.address()).setTrusted(c.trusted());
    }
    return m.build();
  }

  private static IdentityMessage message(Identity identity) {
    return IdentityMessage.newBuilder()
        .setWithoutAcls(message(identity.withoutAcls()))
        .setWithAcls(message(identity.withAcls()))
        .setAccessor(identity.accessor())
        .setExpiresAt(identity.expiresAt())
        .build();
  }

  private static PermissionsMessage message(Permissions permissions) {
    PermissionsMessage.Builder m = PermissionsMessage.newBuilder();
    switch (permissions) {
      case Permissions.BuiltIn p -> m.setBuiltIn(p.name());
      case Permissions.OwnNode p -> m.setOwnNode(p.node());
      case Permissions.Union p -> m.setUnion(pair(p.first(), p.second()));
      case Permissions.Intersection p -> m.setIntersection(pair(p.first(), p.second()));
      case RuleSet p -> {
        var rules = PermissionsMessage.Rules.newBuilder().setDefaultAllow(p.defaultAllow());
        for (AclRule each : p.rules()) {
          rules.addRules(
              PermissionsMessage.Rule.newBuilder()
                  .setResource(each.resource().name())
                  .setName(each.name())
                  .setPrefix(each.prefix())
                  .setLevel(each.level().name()));
        }
        m.setRules(rules);
      }
    }
    return m.build();
  }

  private static PermissionsMessage.Pair.Builder pair(Permissions first, Permissions second) {
    return PermissionsMessage.Pair.newBuilder().setFirst(message(first)).setSecond(message(second));
  }

  static Caller caller(CallerMessage m) {
    return switch (m.getKindCase()) {
      case AGENT -> new Caller.Agent(m.getAgent());
      case LOCAL_USER -> new Caller.LocalUser(m.getLocalUser(), m.getTrusted(), !m.getReadsNoKey());
      case CERTNAME -> certificate(m);
      case REMOTE ->
          new Caller.Remote(
              m.getRemote().getDatacenter(),
              m.getRemote().getClient(),
              Permissions.BuiltIn.valueOf(m.getRemote().getPermissions()));
      case HOST -> new Caller.Host(m.getHost(), m.getTrusted());
      case KIND_NOT_SET -> new Caller.Host("unknown", false);
    };
  }

  /** Decodes the holder of a certificate. */
  public static Caller.Certificate certificate(CallerMessage m) {
    return new Caller.Certificate(m.getCertname(), m.getRole(), m.getAuthRole());
  }

  private static Identity identity(IdentityMessage m) {
    return new Identity(
        permissions(m.getWithoutAcls()),
        permissions(m.getWithAcls()),
        m.getAccessor(),
        m.getExpiresAt());
  }

  private static Permissions permissions(PermissionsMessage m) {
    return switch (m.getKindCase()) {
      case BUILT_IN -> Permissions.BuiltIn.valueOf(m.getBuiltIn());
      case OWN_NODE -> new Permissions.OwnNode(m.getOwnNode());
      case UNION -> permissions(m.getUnion().getFirst()).or(permissions(m.getUnion().getSecond()));
      case INTERSECTION ->
          permissions(m.getIntersection().getFirst())
              .and(permissions(m.getIntersection().getSecond()));
      case RULES ->
          new RuleSet(
              m.getRules().getRulesList().stream().map(AccessCodec::rule).toList(),
              m.getRules().getDefaultAllow());
      case KIND_NOT_SET -> Permissions.BuiltIn.NONE;
    };
  }

  private static AclRule rule(PermissionsMessage.Rule m) {
    return new AclRule(
        AclRule.Resource.valueOf(m.getResource()),
        m.getName(),
        m.getPrefix(),
        AclRule.Level.valueOf(m.getLevel()));
  }
}
