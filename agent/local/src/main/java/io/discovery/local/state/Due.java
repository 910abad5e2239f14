package io.discovery.local.state;

import io.discovery.local.intervention.Intervention;

/** An event that can become due. */
sealed interface Due {
  /** The next run of a check. */
  record Run(String checkId) implements Due {}

  /** An additional run of a check whose result is not confirmed. */
  record Recheck(String checkId) implements Due {}

  /** The time after which a run counts as long. */
  record Slow(long run) implements Due {}

  /** The time at which a run without a result is cancelled. */
  record Overdue(long run) implements Due {}

  /** The expiry of a TTL check without a new report. */
  record Expiry(String checkId) implements Due {}

  /** The deregistration of a service whose check was critical for too long. */
  record DeregisterCritical(String checkId) implements Due {}

  /** The update of an output that was delayed. */
  record OutputShown(String checkId) implements Due {}

  /** The end of a new service's wait for a check. */
  record Settled(String serviceId) implements Due {}

  /** The end of a new service's wait for the end of a Puppet run. */
  record Announced(String serviceId) implements Due {}

  /** The expiry of an intervention. */
  record Ended(Intervention.Key key) implements Due {}

  /** The removal of the interventions of a removed service. */
  record DropInterventions(String serviceId) implements Due {}

  /** The timeout of a command. */
  record Unanswered(long command) implements Due {}

  /** The end of a pause after failures. */
  record Retry() implements Due {}

  /** The end of a pause after a refusal. */
  record RetryOf(SyncItem subject) implements Due {}

  /** A full comparison with the catalog. */
  record Comparison() implements Due {}

  /** The end of a caller's maximum waiting time. */
  record CallerTimeout(long ticket) implements Due {}
}
