package io.discovery.raft.recovery;

import io.discovery.raft.persistent.Configuration;
import java.util.UUID;

/**
 * The surviving log of one server, from its beginning as far as it can be read.
 *
 * @param place where it was found, as named by the caller
 * @param term latest term that the server had seen
 * @param lastTerm of the last entry that can be read; 0 without entries
 * @param members the configuration at that entry
 * @param whole whether the log has everything that the server can ever have acknowledged: nothing
 *     is damaged or missing, and no torn tail may have been acknowledged
 */
public record SurvivingServer(
    String place,
    UUID server,
    UUID cluster,
    long term,
    long lastTerm,
    long lastIndex,
    Configuration members,
    boolean whole) {

  /**
   * Whether to prefer this log for the recovery; of two that end with the same entry, a complete
   * one.
   */
  boolean isBetterThan(SurvivingServer other) {
    if (lastTerm != other.lastTerm) {
      return lastTerm > other.lastTerm;
    }
    return lastIndex == other.lastIndex ? whole && !other.whole : lastIndex > other.lastIndex;
  }
}
