package io.discovery.federation.source;

/**
 * How current the answers of an agent are.
 *
 * @param ageMillis of the last known data; otherwise 0
 * @param isRisk whether the data has stayed old for so long that the operator must learn of it
 */
public record Freshness(Source source, Cause cause, long ageMillis, boolean isRisk) {
  /** An election, or a move to another server, takes less, ms. */
  private static final long OLD_MILLIS = 10_000;

  /** The three kinds of answers. */
  public enum State {
    CURRENT,
    LAST_KNOWN,
    FAILURE
  }

  /** Why the data is not current. */
  public enum Cause {
    NONE("", ""),
    NO_SERVER("no server answers this agent", "run \"discovery doctor\" on this machine"),
    NO_LEADER("no leader is known", "check which servers are running: discovery members"),
    LAGGING(
        "the server that provides the data is behind the others",
        "check the servers' disks and load: discovery operator autopilot state"),
    STALLING(
        "the connections to the servers keep stalling",
        "check the MTU of the path to the servers, and their load"),
    NO_UPDATES("the requests for changes keep failing", "check the servers' logs and load"),
    NEW_HISTORY(
        "the servers were rebuilt or reverted, and agents are still registering again",
        "wait a few seconds");

    private final String text;
    private final String remedy;

    Cause(String text, String remedy) {
      this.text = text;
      this.remedy = remedy;
    }

    /** A clause that can follow "because". */
    public String text() {
      return text;
    }

    public String remedy() {
      return remedy;
    }
  }

  public State state() {
    if (source == Source.NONE) {
      return State.FAILURE;
    }
    return cause == Cause.NONE ? State.CURRENT : State.LAST_KNOWN;
  }

  /** Whether an explanation of an answer must mention the age. */
  public boolean isOld() {
    return ageMillis >= OLD_MILLIS;
  }

  /** Returns cause and remedy of the risk, or an empty text. It does not change with the age. */
  public String risk() {
    return isRisk
        ? "The data for DNS is not being updated, because %s; %s."
            .formatted(cause.text(), cause.remedy())
        : "";
  }
}
