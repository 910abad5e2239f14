package io.discovery.catalog;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A log entry with its effect.
 *
 * @param command null for the start of a term, and for a change of the servers
 * @param wallMillis when it was proposed, ms since the epoch; 0 if that is unknown
 */
public record AppliedEntry(
    Snapshot before,
    @Nullable Command command,
    Origin origin,
    long wallMillis,
    Snapshot after,
    Command.Result result,
    Set<Topic> changed) {

  public AppliedEntry(
      Snapshot before, Command command, Origin origin, long wallMillis, ApplyResult applied) {
    this(before, command, origin, wallMillis, applied.next(), applied.result(), applied.changed());
  }

  /** An entry without a command. */
  public static AppliedEntry ofRaft(Snapshot before, Snapshot after) {
    return new AppliedEntry(before, null, Origin.NONE, 0, after, Command.Result.DONE, Set.of());
  }
}
