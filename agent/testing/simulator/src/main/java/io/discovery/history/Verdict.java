package io.discovery.history;

/** The result of checking a history. */
public sealed interface Verdict {
  /** An order exists that explains every answer. */
  record Linearizable() implements Verdict {}

  /**
   * No order explains every answer.
   *
   * @param why the longest order that was found, and the operations of which none could come next
   */
  record NotLinearizable(String why) implements Verdict {}

  /**
   * The search was stopped at its limit.
   *
   * @param configurations number of configurations that were tried
   */
  record Undecided(int configurations) implements Verdict {}
}
