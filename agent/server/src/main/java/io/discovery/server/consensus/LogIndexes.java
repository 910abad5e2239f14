package io.discovery.server.consensus;

/**
 * How far the log of one server reaches.
 *
 * @param last index of its last entry
 * @param committed highest index that the server knows to be committed
 */
public record LogIndexes(long last, long committed) {
  /** The indexes of an agent without a log. */
  public static final LogIndexes NONE = new LogIndexes(0, 0);
}
