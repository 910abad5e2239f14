/**
 * What a server needs of the feature {@code datacenters}, which implements these interfaces: {@link
 * io.discovery.backend.datacenters.DatacenterService} for the server port, and {@link
 * io.discovery.backend.datacenters.ConnectedDatacenters} for the HTTP API.
 */
@NullMarked
package io.discovery.backend.datacenters;

import org.jspecify.annotations.NullMarked;
