package io.discovery.raft.log;

import java.io.IOException;

/**
 * Data on disk differs from what was written. The message names file and offset, the consequence
 * and the remedy. None of the damaged data was served, and nothing was changed.
 */
public final class LogCorruption extends IOException {
  private static final long serialVersionUID = 1L;

  private final String found;

  /** The remedy if the cause is unknown. */
  static final String RESTORE =
      "Check the disk (its kernel messages, SMART). Then move this data directory away and start"
          + " with an empty one. If the other servers have a leader, this server gets the data"
          + " back from that leader. If this is the only server, restore a backup with \"discovery"
          + " snapshot restore\" to get KV data and tokens back; services and checks register"
          + " themselves again.";

  /**
   * @param file name in the log's directory
   * @param offset bytes from the file's start
   * @param what what was found
   * @param meaning what it means, a sentence
   * @param remedy what to do, a sentence
   */
  LogCorruption(String file, long offset, String what, String meaning, String remedy) {
    this(
        "cannot use raft/%s (byte %d): %s. %s %s".formatted(file, offset, what, meaning, remedy),
        "raft/%s, byte %d: %s".formatted(file, offset, what));
  }

  private LogCorruption(String message, String found) {
    super(message);
    this.found = found;
  }

  /** A file of the log's directory does not exist. */
  static LogCorruption missing(String file, String meaning) {
    String found = "raft/%s is missing".formatted(file);
    return new LogCorruption("%s. %s %s".formatted(found, meaning, RESTORE), found);
  }

  /** File, offset and finding, without the meaning and the remedy. */
  String what() {
    return found;
  }
}
