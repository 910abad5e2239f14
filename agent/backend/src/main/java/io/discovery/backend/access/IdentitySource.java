package io.discovery.backend.access;

import io.discovery.acl.AccessSettings;
import io.discovery.acl.Credential;
import io.discovery.acl.Identity;
import io.discovery.acl.Permissions;
import io.discovery.catalog.queries.PreparedQuery;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** What this agent knows of the cluster's policies and tokens. Any thread; returns at once. */
public interface IdentitySource {
  /** Identities in a cache, which is emptied when it is full: two for each of 5,000 agents. */
  int MAX_CACHED = 10_000;

  /** The settings in effect. */
  AccessSettings settings();

  /** What this agent itself may do. */
  Identity self();

  /** The token of DNS; null until a server has answered. */
  @Nullable Identity dns();

  /**
   * What the token of a prepared query may read of the instances that this agent has for the query.
   * That is everything on a client agent, because its server has filtered them.
   */
  default Permissions ofQuery(PreparedQuery query) {
    return Permissions.BuiltIn.ALL;
  }

  /** Returns an identity, or null if it must be fetched. */
  @Nullable Identity find(Credential credential);

  /**
   * Completes with an identity, which may be {@link Identity#UNKNOWN}; fails with {@link
   * io.discovery.backend.CommandFailure}.
   */
  CompletionStage<Identity> fetch(Credential credential);

  /** Time since a leader last confirmed this knowledge, ms. */
  long ageMillis();
}
