package io.discovery.simulator;

/** Unwinds the step of a process that has ended during a pause. */
final class ProcessEnded extends Error {
  private static final long serialVersionUID = 1L;
}
