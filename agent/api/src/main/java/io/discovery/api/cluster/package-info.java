/** The endpoints of servers, other datacenters, and gossip: its keys, events and coordinates. */
@NullMarked
package io.discovery.api.cluster;

import org.jspecify.annotations.NullMarked;
