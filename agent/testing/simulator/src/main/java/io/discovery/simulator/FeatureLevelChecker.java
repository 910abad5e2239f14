package io.discovery.simulator;

import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.Member;
import io.discovery.world.Violation;
import java.util.UUID;

/** The feature level may rise only when every voter supports it, and never falls. */
final class FeatureLevelChecker {
  private final Cluster cluster;
  private int highest;

  FeatureLevelChecker(Cluster cluster, int initial) {
    this.cluster = cluster;
    highest = initial;
  }

  /** The highest level in any log. */
  int highest() {
    return highest;
  }

  /** A configuration is in a log for the first time. */
  void appended(Entry entry, Configuration configuration) {
    int level = configuration.featureLevel();
    for (UUID id : configuration.voters()) {
      Server server = cluster.find(id);
      Violation.unless(
          server == null || !server.id().equals(id) || server.features() >= level,
          () ->
              "entry %d raises the feature level to %d, but a voter supports only %d"
                  .formatted(entry.index(), level, server == null ? 0 : server.features()));
    }
    if (level > highest) {
      highest = level;
      cluster.coverage.add(Coverage.Counter.LEVELS_RAISED);
    }
  }

  /**
   * A server has stopped because it does not support the feature level. Only a learner may do that.
   */
  void refused(UUID id, Configuration newest) {
    Member member = newest.find(id);
    Violation.unless(
        member == null || member.suffrage() != Member.Suffrage.VOTER,
        () -> "a voter does not support the feature level");
  }
}
