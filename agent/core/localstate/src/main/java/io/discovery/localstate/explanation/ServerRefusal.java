package io.discovery.localstate.explanation;

import io.discovery.catalog.refusal.ReleasedTexts;
import io.discovery.localstate.explanation.ExplanationStep.Link;

/** Explains that servers run, but refuse this agent. */
public final class ServerRefusal {
  /** For the steps that fail as a consequence. */
  public static final String REMEDY =
      "fix the problem that the server reported when it refused this agent";

  private ServerRefusal() {}

  /** Returns the step for a refusal. */
  static ExplanationStep step(String refusal) {
    return Link.CLUSTER.note(
        ReleasedTexts.causeOf(refusal), ReleasedTexts.remedyOf(refusal, REMEDY));
  }
}
