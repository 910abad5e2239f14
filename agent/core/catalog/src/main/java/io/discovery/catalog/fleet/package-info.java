/**
 * What each agent reports about its machine: the last run of Puppet, and the services that were
 * looked up there. A record outlives its node, because a reboot removes the node. It belongs to no
 * topic, so a report wakes no reader. The rules begin in {@link
 * io.discovery.catalog.fleet.FleetChange}.
 */
@NullMarked
package io.discovery.catalog.fleet;

import org.jspecify.annotations.NullMarked;
