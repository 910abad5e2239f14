/**
 * The address that the agent advertises, on a host that has several and whose addresses change.
 * {@code AddressChoice} decides which one it is, and {@code AddressChange} when a running agent
 * takes another; both are pure. {@link io.discovery.config.address.OwnAddress} applies them to this
 * host.
 */
@NullMarked
package io.discovery.config.address;

import org.jspecify.annotations.NullMarked;
