/**
 * Recovers a cluster that has lost the majority of its servers. No agent may run. {@link
 * io.discovery.server.recovery.SurvivingDataDirectory} reads the data directory of a server, and
 * {@link io.discovery.server.recovery.RecoveredCluster} creates the server that continues. {@link
 * io.discovery.raft.recovery} decides which log is used, and why.
 *
 * <p>The recovery loses no data: the directories are only read, and a log that is replaced is kept
 * beside the new one.
 */
@NullMarked
package io.discovery.server.recovery;

import org.jspecify.annotations.NullMarked;
