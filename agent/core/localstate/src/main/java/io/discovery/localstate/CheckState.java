package io.discovery.localstate;

import io.discovery.catalog.alerts.Risk;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.checkpoint.Checkpoint;
import io.discovery.localstate.checkpoint.Resumption;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The last result of an active check, and the part of it that the catalog gets. */
final class CheckState {
  /**
   * How long programs may need to start after a boot: 15 min in ns, as long as a rolling reboot may
   * take by default.
   */
  static final long MAX_START = 900_000_000_000L;

  /**
   * A check that fails within this time before a stop may have seen the shutdown: 2 min in ns, more
   * than the 90 s that systemd gives a unit to stop.
   */
  private static final long MAX_SHUTDOWN = 120_000_000_000L;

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
   * Whether this process measured the status: it is neither the initial status nor one of an
   * earlier process.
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

  /** When the TTL began to run. */
  long ttlFrom;

  /**
   * Until when a critical status may mean that the program is starting; a good result ends that.
   */
  long startingUntil = Long.MIN_VALUE;

  /** Since when the check has failed, if an earlier process has seen that begin. */
  long failedAt = Long.MIN_VALUE;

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

  /** The state for a checkpoint. */
  Checkpoint.Result result(long now) {
    return new Checkpoint.Result(
        digest,
        status,
        output,
        changedAt != Long.MIN_VALUE ? now - changedAt : inherited ? 0 : Checkpoint.NO_AGE,
        hasTtl() ? now - ttlFrom : Checkpoint.NO_AGE,
        lastReport,
        Math.max(startingUntil, now) - now,
        flapping.changes(),
        flapping.now());
  }

  boolean hasTtl() {
    return definition.kind() instanceof CheckKind.Ttl;
  }

  /**
   * The status that a result may have. Puppet's runs fail on all machines at once, so a check of
   * them must not take the services of its node out of DNS.
   */
  CheckStatus limited(CheckStatus found) {
    boolean ofAllServices =
        definition.kind() instanceof CheckKind.Puppet && definition.serviceId().isEmpty();
    return ofAllServices && found == CheckStatus.CRITICAL ? CheckStatus.WARNING : found;
  }

  /** Sets the state of a check that was declared at the start of the process. */
  void resume(Resumption previous, long now) {
    Checkpoint.Result stored = previous.checkpoint().results().get(definition.id());
    boolean paused = previous.kind() == Resumption.Kind.PAUSE;
    if (!paused && previous.kind() != Resumption.Kind.FIRST_START) {
      startingUntil = now + MAX_START;
    }
    if (previous.kind() == Resumption.Kind.INTERRUPTION && !hasTtl()) {
      status = CheckStatus.CRITICAL;
    }
    if (stored == null || !(hasTtl() ? stored.sinceReport() >= 0 : stored.digest() == digest)) {
      return;
    }
    long then = now - previous.age().toNanos();
    boolean critical = stored.status() == CheckStatus.CRITICAL;
    if (paused || (critical && stored.starting() == 0 && stored.unchanged() > MAX_SHUTDOWN)) {
      startingUntil = then + stored.starting();
    }
    if (!critical && definition.kind() instanceof CheckKind.Ttl ttl) {
      // The stop may have lost a report, and the next one may take a whole TTL.
      startingUntil = Math.max(startingUntil, now + Math.min(ttl.ttl().toNanos(), MAX_START));
    } else if (!critical && !paused) {
      return;
    }
    status = stored.status();
    ttlFrom = then - stored.sinceReport();
    // Without any result it is the initial status, which needs no confirmation to end.
    if (stored.unchanged() != Checkpoint.NO_AGE) {
      continueFrom(status, stored.output());
      flapping.resume(stored.changes(), stored.flapping());
      lastReport = stored.lastReport();
      changedAt = then - stored.unchanged();
      resultAt = hasTtl() ? ttlFrom : Long.MIN_VALUE;
      failedAt = paused && status == CheckStatus.CRITICAL ? changedAt : Long.MIN_VALUE;
    }
  }

  /** Whether a critical status says nothing about the program yet. */
  boolean isStarting(long now) {
    return now < startingUntil || (definition.kind().runs() && !confirmation.hasBegun());
  }

  /**
   * Continues with the status in the catalog if the check was registered for this machine before
   * there was an agent. Returns whether it did.
   *
   * @param own whether a status of the same definition counts, too
   */
  boolean continueFrom(Check known, boolean own) {
    if (measured || !((own && known.definitionDigest() == digest) || isRegisteredFor(known))) {
      return false;
    }
    continueFrom(known.status(), known.output());
    inherited = true;
    return true;
  }

  private void continueFrom(CheckStatus known, String text) {
    status = known;
    confirmation.continueFrom(status, definition.handling());
    flapping.continueFrom(status);
    output = text;
    shownOutput = text;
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
    continueFrom(before.status, before.output);
    shownOutput = before.shownOutput;
    lastReport = before.lastReport;
    resultAt = before.resultAt;
    changedAt = before.changedAt;
    inherited = before.inherited;
    startingUntil = before.startingUntil;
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

  /** The log line for a change of status. */
  String transition(CheckStatus next, String text) {
    int end = text.indexOf('\n');
    String line = end < 0 ? text : text.substring(0, end);
    return "check result id="
        + definition.id()
        + " service="
        + definition.serviceId()
        + " from="
        + status.wireName()
        + " to="
        + next.wireName()
        + " output="
        + line;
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
