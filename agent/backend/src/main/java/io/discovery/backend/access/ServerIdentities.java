package io.discovery.backend.access;

import io.discovery.acl.AccessSettings;
import io.discovery.acl.Caller;
import io.discovery.acl.Credential;
import io.discovery.acl.Identity;
import io.discovery.acl.IdentityResolver;
import io.discovery.acl.NodeClaims;
import io.discovery.acl.Permissions;
import io.discovery.acl.Requirement;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.acl.AclState;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.raft.ReadConsistency;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Resolves credentials by the replicated state of a server. */
public final class ServerIdentities implements IdentitySource {
  /** How long a request with an unknown token waits for the leader, ms. */
  private static final long CONFIRM_MILLIS = 2_000;

  private record Cache(AclState state, Map<Object, Identity> identities) {}

  private final CatalogAccess catalog;
  private final NodeClaims claims;
  private final OwnerRecorder owners;
  private final AgentTokens tokens;
  private final AccessSettings configured;

  private volatile IdentityResolver resolver;
  private volatile Cache cache = new Cache(AclState.EMPTY, new ConcurrentHashMap<>());

  /** Creates it; nothing is resolved yet. */
  public ServerIdentities(
      CatalogAccess catalog, String datacenter, AccessConfig config, AgentTokens tokens) {
    this.catalog = catalog;
    claims = new NodeClaims(!config.serverCertnames().isEmpty());
    owners = new OwnerRecorder(catalog);
    this.tokens = tokens;
    configured = config.settings(!Boolean.FALSE.equals(config.enforcing()));
    resolver = new IdentityResolver(datacenter, config.serverCertnames(), configured);
  }

  /** Takes these certnames for those of servers, in addition to the configured ones. */
  public synchronized void acceptServers(Set<String> certnames) {
    resolver = resolver.withFurtherServers(certnames);
    cache = new Cache(AclState.EMPTY, new ConcurrentHashMap<>());
  }

  @Override
  public AccessSettings settings() {
    return configured;
  }

  @Override
  public Identity self() {
    return Identity.SERVER;
  }

  @Override
  public Identity dns() {
    return resolve(new Credential.Token(tokens.forDns()));
  }

  /** Returns what DNS may read by the tokens and policies of another state. */
  public Permissions dnsIn(Snapshot state) {
    return configured.acls()
        ? resolver
            .resolve(new Credential.Token(tokens.forDns()), state.acl(), System.currentTimeMillis())
            .withAcls()
        : Permissions.BuiltIn.ALL;
  }

  /** Returns the identity by the published state. */
  public Identity resolve(Credential credential) {
    Identity identity =
        cached(credential, (state, now) -> resolver.resolve(credential, state, now));
    return configured.certnames()
        ? claims.extend(identity, credential, catalog.published().snapshot())
        : identity;
  }

  public OwnerRecorder owners() {
    return owners;
  }

  /** Records the node name of a client agent, if its certificate may have that name. */
  public void claim(Credential.Agent agent) {
    if (configured.certnames() && agent.caller() instanceof Caller.Certificate holder) {
      boolean isNamesake =
          resolver
              .namesakes(holder.certname())
              .allows(Requirement.write(AclRule.Resource.NODE, agent.node()));
      owners.submit(claims.claim(agent, isNamesake, catalog.published().snapshot()));
    }
  }

  @Override
  public Permissions ofQuery(PreparedQuery query) {
    String hash = query.tokenHash();
    return configured.acls()
        ? cached(hash, (state, now) -> resolver.tokenByHash(hash, state, now)).withAcls()
        : Permissions.BuiltIn.ALL;
  }

  private interface Resolution {
    Identity in(AclState state, long now);
  }

  /**
   * @param credential a {@link Credential}, or the hash of a token
   */
  @SuppressWarnings("ReferenceEquality") // the state is the same object until it changes
  private Identity cached(Object credential, Resolution resolution) {
    AclState state = catalog.published().snapshot().acl();
    Cache current = cache;
    if (current.state() != state || current.identities().size() >= MAX_CACHED) {
      current = new Cache(state, new ConcurrentHashMap<>());
      cache = current;
    }
    long now = System.currentTimeMillis();
    Identity identity = current.identities().get(credential);
    if (identity == null || identity.expiresAt() <= now) {
      identity = resolution.in(state, now);
      // Invented credentials must not displace real ones.
      if (identity.isKnown()) {
        current.identities().put(credential, identity);
      }
    }
    return identity;
  }

  /** A follower may not have applied a token yet that its holder has just created. */
  @Override
  public @Nullable Identity find(Credential credential) {
    Identity identity = resolve(credential);
    return credential instanceof Credential.Token && !identity.isKnown() ? null : identity;
  }

  @Override
  public CompletionStage<Identity> fetch(Credential credential) {
    Identity known = find(credential);
    return known != null
        ? CompletableFuture.completedStage(known)
        : catalog
            .current(ReadConsistency.LEASE)
            .toCompletableFuture()
            .orTimeout(CONFIRM_MILLIS, TimeUnit.MILLISECONDS)
            .handle((_, failure) -> {
              Identity identity = resolve(credential);
              if (failure != null && !identity.isKnown()) {
                throw CommandFailure.noLeader();
              }
              return identity;
            });
  }

  @Override
  public long ageMillis() {
    return catalog.lastContactMillis();
  }
}
