/**
 * Network coordinates: estimates of the round trip time between any two members without measuring
 * each pair. Every member has a position in a space whose distances are round trip times. Each
 * answer to a probe moves the position like a spring whose rest length is the measured time.
 *
 * <p>Sources: Dabek, Cox, Kaashoek and Morris, "Vivaldi: A Decentralized Network Coordinate System"
 * (SIGCOMM 2004); Ledlie, Gardner and Seltzer, "Network Coordinates in the Wild" (NSDI 2007) for
 * the filter and for gravity; Lee et al., "On Suitability of Euclidean Embedding for Host-Based
 * Network Coordinate Systems" (2010) for the adjustment. The constants are those of Serf: members
 * with different ones would keep moving each other.
 */
@NullMarked
package io.discovery.gossip.coordinate;

import org.jspecify.annotations.NullMarked;
