/**
 * Simulates whole pools on virtual time, in one thread and from one seed. Packets are lost, delayed
 * and duplicated, the network is partitioned, processes pause, fail and restart, and clocks run at
 * different speeds. Messages are passed as objects; the tests of {@code io.discovery.gossip.wire}
 * cover their encoding.
 *
 * <p>{@link io.discovery.gossip.simulation.World} runs the members' real code. {@code Machine} is
 * the host of one member, {@code Network} decides which packets arrive and when, and {@code
 * PoolChecker} compares the member lists with the actual state. {@code SimulationRun} is one pool
 * with random faults, {@code SimulationTest} runs many of them, and shows that planted bugs are
 * detected.
 */
@NullMarked
package io.discovery.gossip.simulation;

import org.jspecify.annotations.NullMarked;
