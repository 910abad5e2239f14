package io.discovery.server.replica;

import io.discovery.backend.CatalogAccess;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** Sends commands to the leader if it is another server. Any thread; returns at once. */
public interface LeaderConnection {
  /**
   * Sends a command to the leader, which proposes it. Completes once the leader has applied it;
   * fails with {@link CommandFailure}.
   *
   * @param command encoded by {@link io.discovery.catalog.codec.CommandCodec}, without a timestamp
   * @param timeoutMillis how long to wait for the answer, ms
   */
  CompletionStage<CatalogAccess.Applied> submit(UUID leader, byte[] command, int timeoutMillis);
}
