/**
 * The instances that are already registered under reserved names. {@code Survey} asks the servers
 * about them, for the command and for {@code Removals}. New registrations are refused with all
 * other writes, by {@link io.discovery.backend.access.ReservationControl}.
 */
@NullMarked
package io.discovery.reservations;

import org.jspecify.annotations.NullMarked;
