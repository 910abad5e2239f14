package io.discovery.checks.process;

import java.time.Duration;

/** How a program ended. */
public sealed interface ProcessResult {
  /** It ended by itself or by a signal (then the code is 128 plus the signal's number). */
  record Exited(int code, String output) implements ProcessResult {}

  /** It exceeded its timeout and was killed with its whole session. */
  record TimedOut(Duration after, String output) implements ProcessResult {}

  /** It could not be started. */
  record NotStarted(String why) implements ProcessResult {}
}
