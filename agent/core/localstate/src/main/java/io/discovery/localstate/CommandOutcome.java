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

  /** The command was not applied, or its outcome is unknown. */
  record Failed(String why) implements CommandOutcome {}
}
