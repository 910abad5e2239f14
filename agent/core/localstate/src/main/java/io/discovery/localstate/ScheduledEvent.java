package io.discovery.localstate;

import io.discovery.localstate.intervention.Intervention;

/** An event that can become due. */
sealed interface ScheduledEvent {
  /** The next run of a check. */
  record Run(String checkId) implements ScheduledEvent {}

  /** An additional run of a check whose result is not confirmed. */
  record Recheck(String checkId) implements ScheduledEvent {}

  /** The time after which a run counts as long. */
  record Slow(long run) implements ScheduledEvent {}

  /** The time at which a run without a result is cancelled. */
  record Overdue(long run) implements ScheduledEvent {}

  /** The expiry of a TTL check without a new report. */
  record Expiry(String checkId) implements ScheduledEvent {}

  /** The deregistration of a service whose check was critical for too long. */
  record DeregisterCritical(String checkId) implements ScheduledEvent {}

  /** The warning that the service of a check is still missing. */
  record StillPending(String checkId) implements ScheduledEvent {}

  /** The update of an output that was delayed. */
  record OutputShown(String checkId) implements ScheduledEvent {}

  /** The end of a new service's wait for a check. */
  record Settled(String serviceId) implements ScheduledEvent {}

  /** The end of a new service's wait for the end of a Puppet run. */
  record Announced(String serviceId) implements ScheduledEvent {}

  /** The expiry of an intervention. */
  record Ended(Intervention.Key key) implements ScheduledEvent {}

  /** The removal of the interventions of a removed service. */
  record DropInterventions(String serviceId) implements ScheduledEvent {}

  /** The timeout of a command. */
  record Unanswered(long command) implements ScheduledEvent {}

  /** The end of a pause after failures. */
  record Retry() implements ScheduledEvent {}

  /** The end of a pause after a refusal. */
  record RetryOf(SyncItem subject) implements ScheduledEvent {}

  /** A full comparison with the catalog. */
  record Comparison() implements ScheduledEvent {}

  /** The end of a caller's maximum waiting time. */
  record CallerTimeout(long ticket) implements ScheduledEvent {}
}
