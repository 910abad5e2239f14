package io.discovery.backend.sessions;

import io.discovery.catalog.sessions.Session;
import io.discovery.catalog.values.Versioned;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Renews sessions. May be called from any thread and returns at once. */
@FunctionalInterface
public interface Renewals {
  /**
   * Restarts the time of a session. Completes, on an unspecified thread, with the session once a
   * leader has renewed it, or with an empty result if the session does not exist; fails with {@link
   * io.discovery.backend.CommandFailure}.
   */
  CompletionStage<Optional<Versioned<Session>>> renew(String id);
}
