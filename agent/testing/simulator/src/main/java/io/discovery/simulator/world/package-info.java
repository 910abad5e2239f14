/**
 * Simulated time, randomness and network.
 *
 * <p>A {@link io.discovery.simulator.world.World} is a queue of events and the only clock. {@link
 * io.discovery.simulator.world.RandomSource} is the only source of randomness. Nothing else
 * influences a run, so the same seed gives the same run on every machine, as in the simulators of
 * FoundationDB and TigerBeetle. {@link io.discovery.simulator.world.Network} delivers messages
 * between the parts of a simulation.
 *
 * <p>Not in this package: anything that depends on what is simulated.
 */
@NullMarked
package io.discovery.simulator.world;

import org.jspecify.annotations.NullMarked;
