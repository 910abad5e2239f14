package io.discovery.localstate.explanation;

/**
 * One step between the definition file and the DNS answer.
 *
 * @param text the finding, as a sentence without a full stop
 * @param remedy the remedy; empty if none is needed
 */
public record ExplanationStep(Link link, Finding finding, String text, String remedy) {
  /** The position of the step, in the order in which problems must be repaired. */
  public enum Link {
    /** The request: datacenter, service name, node. */
    QUESTION,
    /** Whether the cluster has a leader that this agent can reach. */
    CLUSTER,
    /** The file or API call that declares the instance. */
    DEFINITION,
    /** Whether the instance is in the catalog. */
    REGISTRATION,
    /** Whether the instance has the requested tag. */
    TAG,
    /** Whether the node is alive. */
    NODE,
    /** An intervention of an operator. */
    INTERVENTION,
    /** Whether the Puppet run that creates the service has ended. */
    ANNOUNCEMENT,
    /** A check. */
    CHECK,
    /** The percentage of healthy instances below which all instances are answered. */
    THRESHOLD,
    /** Whether the resolver of the machine that explains forwards queries to its agent. */
    RESOLVER;

    ExplanationStep fine(String text) {
      return new ExplanationStep(this, Finding.FINE, text, "");
    }

    ExplanationStep note(String text, String remedy) {
      return new ExplanationStep(this, Finding.NOTE, text, remedy);
    }

    ExplanationStep stops(String text, String remedy) {
      return new ExplanationStep(this, Finding.STOPS, text, remedy);
    }
  }

  /** The effect on the answer. */
  public enum Finding {
    /** No problem. */
    FINE,
    /** A remark; the instance is answered nevertheless. */
    NOTE,
    /** The reason why the instance is not answered. */
    STOPS
  }
}
