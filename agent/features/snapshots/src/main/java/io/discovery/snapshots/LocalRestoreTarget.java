package io.discovery.snapshots;

import io.discovery.api.http.HttpProblem;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.catalog.Command;
import io.discovery.catalog.Origin;
import org.jspecify.annotations.Nullable;

/**
 * Submits the steps of a restore to the log of this datacenter. Servers that take in a large state
 * pause for their garbage collection, and may elect another leader. So a step is repeated if it has
 * failed for that reason.
 *
 * @param token secret of the client's token
 * @param cluster UUID of this cluster, or empty. Sessions of another cluster end, because their
 *     holders do not exist here
 */
record LocalRestoreTarget(CatalogAccess catalog, String token, Origin origin, String cluster)
    implements RestoreTarget {
  /** Attempts for one step; each of them waits some seconds for a leader. */
  private static final int ATTEMPTS = 5;

  @Override
  public void begin(String id) {
    // Without a leader, the client learns of it at once.
    Command begin = new Command.RestoreBegin(id);
    var _ = index(CommandFailure.await(catalog.submit(begin, token, origin)), null);
  }

  @Override
  public void part(String id, long number, byte[] content) {
    var _ = submit(new Command.RestorePart(id, number, content));
  }

  @Override
  public long end(String id, long parts, String digest, String from) {
    boolean endSessions = !from.isEmpty() && !cluster.isEmpty() && !from.equals(cluster);
    return submit(new Command.RestoreEnd(id, parts, digest, endSessions));
  }

  @Override
  public void cancel(String id) {
    // No restore has this digest.
    var _ = catalog.submit(new Command.RestoreEnd(id, 0, ""), token, origin);
  }

  private long submit(Command command) {
    CommandFailure unknown = null;
    for (int attempt = 1; ; attempt++) {
      CatalogAccess.Applied applied;
      try {
        applied = CommandFailure.await(catalog.submit(command, token, origin));
      } catch (CommandFailure e) {
        if (e.kind() == CommandFailure.Kind.INDETERMINATE) {
          unknown = e;
        }
        if (attempt == ATTEMPTS || !isTemporary(e)) {
          throw unknown == null ? e : unknown;
        }
        continue;
      }
      return index(applied, command instanceof Command.RestoreEnd ? unknown : null);
    }
  }

  private static boolean isTemporary(CommandFailure e) {
    return e.kind() == CommandFailure.Kind.INDETERMINATE
        || e.kind() == CommandFailure.Kind.NO_LEADER;
  }

  /**
   * @param unknown failure of an earlier attempt whose success would explain a refusal, or null
   */
  private static long index(CatalogAccess.Applied applied, @Nullable CommandFailure unknown) {
    if (applied.result() instanceof Command.Result.Refused refused) {
      throw unknown != null
          ? unknown
          : new HttpProblem(500, "Raft error when restoring snapshot: " + refused.why());
    }
    return applied.index();
  }
}
