package io.discovery.fleet.part;

import io.discovery.catalog.fleet.PuppetRun;
import io.discovery.catalog.fleet.ReportedText;
import org.jspecify.annotations.Nullable;

/**
 * Puppet on one machine.
 *
 * @param run the last one; null if none is known
 * @param disabled why Puppet's agent is disabled, possibly empty; null if it is enabled
 * @param overdueSeconds the age of the last run at which the next one is overdue
 */
public record PuppetStatus(
    @Nullable PuppetRun run, @Nullable String disabled, long overdueSeconds) {
  public PuppetStatus {
    disabled = disabled == null ? null : ReportedText.of(disabled);
  }

  public boolean hasPartialRun() {
    return run != null && run.outcome() == PuppetRun.Outcome.PARTIAL;
  }
}
