package io.discovery.localstate;

import io.discovery.catalog.alerts.Risk;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The last result of an active check, and the part of it that the catalog gets. */
final class CheckState {
  CheckDefinition definition;
  final long digest;
  CheckStatus status;
  String output;

  /** The output for the catalog; it may be older than {@link #output}. */
  String shownOutput;

  /** When a result last changed the shown output; {@link Long#MIN_VALUE} before the first. */
  long shownAt = Long.MIN_VALUE;

  /**
   * When the last result arrived, and when a result last changed the status; {@link Long#MIN_VALUE}
   * before the first.
   */
  long resultAt = Long.MIN_VALUE;

  long changedAt = Long.MIN_VALUE;

  /** Whether the status is from an earlier process, so that it began before {@link #changedAt}. */
  boolean inherited;

  /**
   * Whether this process measured the status: it is neither the initial status nor one from the
   * catalog.
   */
  boolean measured;

  final Confirmation confirmation = new Confirmation();
  final Flapping flapping = new Flapping();

  /** Number of the current run, or 0. */
  long run;

  /** Whether the check waits for a free slot to run. */
  boolean queued;

  /** The last reported output, for a TTL check. */
  String lastReport = "";

  CheckState(CheckDefinition definition, long digest) {
    this.definition = definition;
    this.digest = digest;
    this.status = definition.initialStatus();
    this.output =
        definition.kind() instanceof CheckKind.Refused refused
            ? CheckOutput.head("The definition of the check is refused: " + refused.problem())
            : "";
    this.shownOutput = output;
  }

  /**
   * Continues with the status in the catalog if it has the same definition, or if it was registered
   * for this machine before there was an agent. Returns whether it did.
   */
  boolean continueFrom(Check known) {
    if (measured || !(known.definitionDigest() == digest || isRegisteredFor(known))) {
      return false;
    }
    status = known.status();
    inherited = true;
    confirmation.continueFrom(status, definition.handling());
    flapping.continueFrom(status);
    output = known.output();
    shownOutput = output;
    return true;
  }

  /** Whether it is the same check by id and service, registered through the catalog API. */
  private boolean isRegisteredFor(Check known) {
    return known.definitionDigest() == Check.NO_DEFINITION
        && known.serviceId().equals(definition.serviceId())
        && !(definition.kind() instanceof CheckKind.Refused);
  }

  /**
   * Continues with the results of an earlier definition that checks the same, for example if only
   * the interval changed. They are valid until the next result.
   */
  void continueFrom(CheckState before) {
    status = before.status;
    confirmation.continueFrom(status, definition.handling());
    flapping.continueFrom(status);
    output = before.output;
    shownOutput = before.shownOutput;
    lastReport = before.lastReport;
    resultAt = before.resultAt;
    changedAt = before.changedAt;
    inherited = before.inherited;
  }

  /** Whether the other definition checks the same in the same way. */
  boolean checksTheSameAs(CheckDefinition other) {
    CheckKind kind = definition.kind();
    return kind.equals(other.kind())
        || (kind instanceof CheckKind.Ttl && other.kind() instanceof CheckKind.Ttl);
  }

  /** The check as the agent's own API returns it. */
  Check here(@Nullable Service service) {
    return record(service, output);
  }

  /** The check as it should be in the catalog. */
  Check shown(@Nullable Service service) {
    return record(service, shownOutput);
  }

  /** The same with at most so many bytes of output, unless notifications are made from it. */
  Check shown(@Nullable Service service, int outputBytes) {
    Check whole = shown(service);
    if (outputBytes >= CheckOutput.MAX_BYTES
        || whole.type().equals(Check.PUPPET)
        || whole.serviceId().equals(Risk.SERVICE)) {
      return whole;
    }
    return whole.withResult(
        status, outputBytes == 0 ? "" : CheckOutput.head(whole.output(), outputBytes));
  }

  /** Whether the check keeps its worst status for now, because it is flapping. */
  boolean isHeld() {
    return flapping.now() && definition.handling().flaps().hold();
  }

  private Check record(@Nullable Service service, String found) {
    String shownText = isHeld() ? CheckOutput.head("Held while flapping: " + found) : found;
    return new Check(
        definition.id(),
        definition.name(),
        status,
        definition.notes(),
        shownText,
        definition.serviceId(),
        service == null ? "" : service.name(),
        service == null ? List.of() : service.tags(),
        definition.kind().type(),
        digest);
  }
}
