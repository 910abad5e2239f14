package io.discovery.agent.access;

import io.discovery.access.AccessSettings;
import io.discovery.access.Credential;
import io.discovery.access.Identity;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** What this agent knows of the cluster's policies and tokens. Any thread; returns at once. */
public interface IdentitySource {
  /** Identities in a cache, which is emptied when it is full: two for each of 5,000 agents. */
  int MAX_CACHED = 10_000;

  /** The settings in force. */
  AccessSettings settings();

  /** What this agent itself may do. */
  Identity self();

  /** The token of DNS; null until a server has answered. */
  @Nullable Identity dns();

  /** Returns an identity, or null if it must be fetched. */
  @Nullable Identity find(Credential credential);

  /**
   * Completes with an identity, which may be {@link Identity#UNKNOWN}; fails with {@link
   * io.discovery.agent.catalog.CommandFailure}.
   */
  CompletionStage<Identity> fetch(Credential credential);

  /** Time since a leader last confirmed this knowledge, ms. */
  long ageMillis();
}
