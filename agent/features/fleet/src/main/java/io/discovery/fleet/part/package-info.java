/**
 * The replicated reports of the agents: the last run of Puppet on each machine, and the services
 * that were looked up there. A record outlives its node, because a reboot removes the node. It
 * belongs to no topic, so a report wakes no reader. The rules begin in {@link
 * io.discovery.fleet.part.FleetChange}.
 */
@NullMarked
package io.discovery.fleet.part;

import org.jspecify.annotations.NullMarked;
