package io.discovery.checks;

/** A running check. */
public interface CheckRun {
  /** Ends the run and everything it has started. A result that still arrives is to be ignored. */
  void cancel();
}
