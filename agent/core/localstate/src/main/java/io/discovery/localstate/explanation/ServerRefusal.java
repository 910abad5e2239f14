package io.discovery.localstate.explanation;

import io.discovery.localstate.explanation.ExplanationStep.Link;

/** Explains that servers run, but refuse this agent. */
public final class ServerRefusal {
  /** For the steps that fail as a consequence. */
  public static final String REMEDY =
      "fix the problem that the server reported when it refused this agent";

  private ServerRefusal() {}

  /** Returns the step for a refusal, in which a remedy may follow a semicolon. */
  static ExplanationStep step(String refusal) {
    String[] parts = refusal.split("; ", 2);
    return Link.CLUSTER.note(parts[0], parts.length > 1 ? parts[1] : REMEDY);
  }
}
