package io.discovery.server.recovery;

import io.discovery.raft.log.DataDirectory;
import io.discovery.raft.log.LogReplacement;
import io.discovery.raft.log.RecoveredLogWriter;
import io.discovery.raft.log.ServerIdentity;
import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.recovery.ClusterRecovery;
import io.discovery.server.replica.SurvivingState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * The first and only server of a recovered cluster.
 *
 * @param identity new ids of the server and its cluster, so that no earlier server takes it for a
 *     member of the old cluster
 * @param kept path of the log that was in the directory before
 */
public record RecoveredCluster(ServerIdentity identity, Optional<Path> kept) {
  /**
   * Creates the server. Blocks. If the process ends meanwhile, the directory contains either the
   * old log or the complete new one.
   *
   * @param directory data directory of the server; created if it does not exist
   * @param best the directory whose log is continued
   * @param state the state of that log
   * @throws IOException if an agent uses the directory, or it cannot be written
   */
  public static RecoveredCluster in(
      Path directory, ClusterRecovery recovery, SurvivingDataDirectory best, SurvivingState state)
      throws IOException {
    ServerIdentity identity = new ServerIdentity(UUID.randomUUID(), UUID.randomUUID());
    // The server reports its address itself when it starts.
    Configuration configuration = recovery.configuration(identity.server(), "");
    try (DataDirectory lockedDirectory = DataDirectory.take(directory)) {
      LogReplacement replacement = lockedDirectory.exchange();
      RecoveredLogWriter.write(
          replacement.aside(),
          identity,
          best.survivingLog().memory(),
          recovery.term(),
          recovery.index(),
          configuration,
          state.at(recovery.index(), recovery.term()));
      return new RecoveredCluster(identity, replacement.replace());
    }
  }
}
