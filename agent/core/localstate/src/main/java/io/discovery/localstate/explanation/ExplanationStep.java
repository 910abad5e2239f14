package io.discovery.localstate.explanation;

/**
 * One step between the definition file and the DNS answer.
 *
 * @param text the finding, as a sentence without a full stop
 * @param remedy the remedy; empty if none is needed
 * @param since when the finding began, ms since the epoch; 0 if that is unknown
 */
public record ExplanationStep(Link link, Finding finding, String text, String remedy, long since) {
  /** A step without a time. */
  public ExplanationStep(Link link, Finding finding, String text, String remedy) {
    this(link, finding, text, remedy, 0);
  }

  ExplanationStep since(long millis) {
    return new ExplanationStep(link, finding, text, remedy, millis);
  }

  boolean stops() {
    return finding == Finding.STOPS;
  }

  /** The position of the step, in the order in which problems must be repaired. */
  public enum Link {
    /** The request: datacenter, service name, node. */
    QUESTION,
    /** Whether the cluster has a leader that this agent can reach. */
    CLUSTER,
    /** The prepared query that the name resolves to. */
    QUERY,
    /** The other datacenters that a prepared query tries. */
    FAILOVER,
    /** The file or API call that declares the instance. */
    DEFINITION,
    /** Whether the instance is in the catalog. */
    REGISTRATION,
    /** Whether the instance has the requested tag. */
    TAG,
    /** Whether the instance and its node have the metadata that a prepared query requires. */
    META,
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
    /** Whether the token of DNS, or of a prepared query, may read the instance. */
    ACCESS,
    /** Whether a DNS name can contain the name of the service. */
    NAME,
    /** Whether clients of DNS can use the address. */
    ADDRESS,
    /** Whether the resolver of the machine that explains forwards queries to its agent. */
    RESOLVER;

    /** Whether the step depends on the request and on DNS, not on the agent of the instance. */
    boolean isOfAnswer() {
      return this == TAG || this == META || this == ACCESS || this == NAME || this == ADDRESS;
    }

    ExplanationStep fine(String text) {
      return new ExplanationStep(this, Finding.FINE, text, "");
    }

    public ExplanationStep note(String text, String remedy) {
      return new ExplanationStep(this, Finding.NOTE, text, remedy);
    }

    public ExplanationStep stops(String text, String remedy) {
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
