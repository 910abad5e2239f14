package io.discovery.server.consensus;

import io.discovery.raft.Limits;
import io.discovery.raft.SafetyRules;
import io.discovery.raft.Settings;
import io.discovery.raft.Timing;
import io.discovery.raft.log.ServerIdentity;
import io.discovery.raft.persistent.Configuration;
import java.security.SecureRandom;
import java.util.UUID;
import java.util.function.Function;

/**
 * What a server needs to open its log.
 *
 * @param ifNew ids of the server and its cluster if the directory has no log yet; otherwise the ids
 *     in the directory apply
 * @param initial returns, for this server's id, the first configuration of the cluster, which is
 *     the same on all its first servers; {@link Configuration#NONE} for a server that joins an
 *     existing cluster. It applies until the log contains a configuration
 * @param features highest feature level that this program supports
 */
public record InitialState(
    ServerIdentity ifNew, Function<UUID, Configuration> initial, Timing timing, int features) {
  Settings settings(UUID self) {
    long seed = new SecureRandom().nextLong(Long.MAX_VALUE);
    return new Settings(
        self,
        initial.apply(self),
        seed,
        timing,
        Limits.DEFAULT.staggered(seed),
        features,
        SafetyRules.OF_RAFT);
  }
}
