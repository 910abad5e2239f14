/**
 * Temporary decisions of an operator that override the definitions and check results of a machine:
 * maintenance of a node or service, or another weight of a service instance.
 *
 * <p>Operators forget such decisions, and later nobody can tell their author, reason and duration.
 * So each {@link io.discovery.localstate.intervention.Intervention} has a reason, an author and
 * optionally an end. Each one is visible to all clients as a check in the catalog. Maintenance is a
 * critical check with the ids of Consul, because Consul's command and clients look for them. A
 * changed weight is a passing check, so that it triggers no alarm.
 *
 * <p><b>Not included:</b> when interventions begin and end ({@code state}), and their storage.
 */
@NullMarked
package io.discovery.localstate.intervention;

import org.jspecify.annotations.NullMarked;
