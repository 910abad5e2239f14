package io.discovery.localstate;

import io.discovery.catalog.refusal.RefusalCode;

/** The outcome of a submitted command. */
public sealed interface CommandOutcome {
  /**
   * The command was applied.
   *
   * @param index log index at which it was applied; a view of the catalog with a lower index does
   *     not include it
   */
  record Done(long index) implements CommandOutcome {}

  /** The catalog refused the command as invalid in its current state. */
  record Refused(RefusalCode code, String why) implements CommandOutcome {
    /** A refusal that the agent does not tell from others. */
    public Refused(String why) {
      this(RefusalCode.OTHER, why);
    }
  }

  /**
   * The command was not applied, or its outcome is unknown.
   *
   * @param denied whether a server did not accept it, as for a missing permission or a full state
   */
  record Failed(String why, boolean denied) implements CommandOutcome {
    /** A failure that any other command would have had, too. */
    public Failed(String why) {
      this(why, false);
    }
  }
}
