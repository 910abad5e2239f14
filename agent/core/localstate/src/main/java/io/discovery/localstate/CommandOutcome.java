package io.discovery.localstate;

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
  record Refused(String why) implements CommandOutcome {}

  /** The command was not applied, or its outcome is unknown. */
  record Failed(String why) implements CommandOutcome {}
}
