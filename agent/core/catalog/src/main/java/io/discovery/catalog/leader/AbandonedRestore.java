package io.discovery.catalog.leader;

import io.discovery.catalog.Command;
import io.discovery.catalog.PendingRestore;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Detects a restore that its client has abandoned, because it was killed or found no leader for too
 * long. Without this, every server would keep the received parts until the next restore. Belongs to
 * one thread.
 */
public final class AbandonedRestore {
  /** A client sends the next part at once, and retries for seconds if that fails; ns. */
  static final long TIMEOUT_NANOS = Duration.ofMinutes(2).toNanos();

  private String id = "";
  private long parts;
  private long since;

  /**
   * Checks once whether the restore makes progress.
   *
   * @param now by a monotonic clock, ns; never decreases
   * @param restoring the restore in progress, or null
   * @return the command with which the servers discard the restore, or null
   */
  public Command.@Nullable RestoreEnd step(long now, @Nullable PendingRestore restoring) {
    if (restoring == null) {
      return null;
    }
    if (!restoring.id().equals(id) || restoring.parts() != parts) {
      id = restoring.id();
      parts = restoring.parts();
      since = now;
    }
    // No digest is empty, so this end does not match and the restore is discarded.
    return now - since < TIMEOUT_NANOS ? null : new Command.RestoreEnd(id, parts, "");
  }
}
