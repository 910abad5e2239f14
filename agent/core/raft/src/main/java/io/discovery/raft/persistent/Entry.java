package io.discovery.raft.persistent;

/**
 * One entry of the log. Term and index identify it for ever: no two entries of a cluster have both
 * in common (log matching, Raft paper §5.3).
 *
 * @param term the term of the leader that appended it
 * @param index its position; the first entry has 1
 * @param payload not changed after construction; empty for {@link Kind#TERM_START}
 */
public record Entry(Kind kind, long term, long index, byte[] payload) {
  /** The kinds of entries. */
  public enum Kind {
    /**
     * The first entry of a leader's term, which lets it commit earlier entries (dissertation §6.4).
     * In an empty log it follows the first configuration.
     */
    TERM_START,
    /** A proposal. */
    COMMAND,
    /** A {@link Configuration}, in effect from this entry on. */
    CONFIGURATION
  }

  private static final byte[] NOTHING = {};

  public static Entry termStart(long term, long index) {
    return new Entry(Kind.TERM_START, term, index, NOTHING);
  }

  public static Entry of(Configuration configuration, long term, long index) {
    return new Entry(Kind.CONFIGURATION, term, index, configuration.encode());
  }
}
