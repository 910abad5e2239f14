/**
 * Tests of the log on disk with a simulated disk, whose faults a real disk shows only rarely. They
 * use the public interface of {@link io.discovery.raft.log}.
 *
 * <p>{@link io.discovery.simulator.log.Logs} writes and reads logs; {@link
 * io.discovery.simulator.log.SingleServerLog} is a single server with its core.
 */
@NullMarked
package io.discovery.simulator.log;

import org.jspecify.annotations.NullMarked;
