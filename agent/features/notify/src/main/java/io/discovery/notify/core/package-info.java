/**
 * Decides who is told what about failures. Deterministic: time and the published state go in,
 * decisions come out.
 *
 * <p>Begin with {@link io.discovery.notify.core.Notifier}. Every server keeps a {@link
 * io.discovery.notify.core.Signal} for each failing machine and instance, so that a new leader
 * knows since when it fails. The leader turns signals into incidents: {@link
 * io.discovery.notify.core.ServiceIncidents} one for each service, {@link
 * io.discovery.notify.core.MachineIncidents} one for all machines that fail together. A failing
 * machine explains the failures of its instances, which then have no incident of their own.
 *
 * <p>{@link io.discovery.notify.core.CatalogView} shows absent instances as failing ones, and
 * {@link io.discovery.notify.core.Shutdowns} tells them from reboots. An incident stores what its
 * last message has reported; a further message follows from the difference to the present state. So
 * nothing is queued during a silence: when it ends, the difference is still there.
 *
 * <p>An incident and its message are written to the log in one entry, and the message leaves the
 * replicated outbox after its delivery ({@link io.discovery.notify.core.Outbox}). So delivery is at
 * least once, and a message is repeated only if its leader fails between delivering and recording
 * it.
 *
 * <p>A new rule needs a planted bug in {@code NotifierBug}.
 *
 * <p>{@link io.discovery.notify.core.Timing} has the delays. These rules add to those in
 * docs/operate/notifications.md:
 *
 * <ul>
 *   <li>A machine that is shut down is reported after the hold time if one of its services has no
 *       healthy instance and no message has said so, or if three quarters of a service are absent.
 *       Any other is reported after {@code missing_after}, if it has declared services.
 *   <li>A total outage is reported after three hold times, instead of one, if the last instance was
 *       removed or put into maintenance.
 *   <li>If the reported instances have recovered but another one fails, an update replaces the
 *       recovery. An improvement is reported once no other instance or machine is about to return.
 *   <li>A machine has not recovered while one of its services has no healthy instance. Ten hold
 *       times after all machines are back, the incident becomes that of the service.
 *   <li>The incident of a risk is gone when its last reporter has been down for ten hold times. For
 *       an absent machine, it stays open.
 *   <li>One notice in 20 hold times names all services that were removed since the last one. None
 *       is sent for a removal during a silence, or if the end of an incident tells of it. If the
 *       leader has restarted since the removal, only the global contacts get it.
 *   <li>Failures from before the start of a server get their beginning from the timeline.
 *   <li>A message about an instance that is not silenced also counts the silenced ones.
 *   <li>The incidents about a missing leader, and about failures that the leader does not report,
 *       exist only in the memory of the server that reports them.
 * </ul>
 */
@NullMarked
package io.discovery.notify.core;

import org.jspecify.annotations.NullMarked;
