package io.discovery.timeline.query;

import io.discovery.api.model.LastChangeJson;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.Event.Cause;
import io.discovery.timeline.core.EventKind;
import io.discovery.timeline.core.EventKind.Group;
import io.discovery.timeline.core.EventVisibility;
import io.discovery.timeline.core.Selection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the last change on a machine before it, or one of its instances, failed: a run of Puppet or
 * a turn. A run is reported at its end, usually after the failure that it has caused, so its
 * beginning counts. Used once.
 */
final class LastChange {
  private static final int DETAILS_NAMED = 3;

  /** Puppet's times are whole seconds, ms. */
  private static final long PRECISION = 1_000;

  private final String node;
  private final String id;
  private final EventVisibility visibility;
  private @Nullable Event failure;
  private @Nullable Event change;

  /** The first run that was reported after the events which are still to be read. */
  private @Nullable Event nextRun;

  /**
   * @param id of the instance; empty for the machine
   */
  LastChange(String node, String id, EventVisibility visibility) {
    this.node = node;
    this.id = id;
    this.visibility = visibility;
  }

  static long began(Event event) {
    return event.millis() - event.durationMillis();
  }

  /** Blocks. */
  LastChangeJson read(Reading source) {
    source.scan(new Selection(0, Long.MAX_VALUE, "", node, true), this::add);
    if (failure == null) {
      return new LastChangeJson("", "", "");
    }
    String failed = hasLoss(source, failure) ? "" : TimelineJson.time(failure.millis());
    if (change == null) {
      return new LastChangeJson(failed, "", "");
    }
    long began = Math.min(began(change), failure.millis());
    List<String> details = change.details();
    return new LastChangeJson(
        TimelineJson.time(failure.millis()),
        TimelineJson.time(began),
        EventText.age(failure.millis() - began)
            + (failure.kind() == EventKind.INSTANCE_LEFT
                ? " before it left DNS: "
                : " before the failure: ")
            + EventText.summary(change)
            + (details.isEmpty() ? "" : ": " + EventText.list(details, DETAILS_NAMED))
            + (hasLoss(source, change) ? "; the timeline has a gap since then" : ""));
  }

  private static boolean hasLoss(Reading source, Event since) {
    return source.gaps().stream()
        .anyMatch(gap -> !gap.hasAllEntries() && gap.toMillis() > since.millis());
  }

  private boolean add(Event stored) {
    Event event = visibility.of(stored);
    if (event == null || !event.node().equalsIgnoreCase(node)) {
      return true;
    }
    // A run that fails without a catalog has touched nothing, and would hide the one that has.
    boolean isRun =
        event.kind() == EventKind.PUPPET_CHANGED
            || (event.kind() == EventKind.PUPPET_FAILED && !stored.details().isEmpty());
    if (failure != null) {
      if (isRun || event.kind() == EventKind.TURN_STARTED) {
        change = event;
      }
    } else if (isRun) {
      nextRun = event;
    } else if (id.isEmpty() ? isOfMachine(event) : isOfInstance(event)) {
      if (!isFailure(event)) {
        return false;
      }
      failure = event;
      change = nextRun != null && began(nextRun) <= event.millis() + PRECISION ? nextRun : null;
    }
    return change == null;
  }

  private static boolean isOfMachine(Event event) {
    return event.kind().group() == Group.MACHINE
        || (event.kind().group() == Group.CHECK && event.subject().isEmpty());
  }

  private boolean isOfInstance(Event event) {
    return event.kind().group() == Group.INSTANCE && event.subject().equals(id);
  }

  private static boolean isFailure(Event event) {
    return switch (event.kind()) {
      case INSTANCE_LEFT -> event.cause() != Cause.MAINTENANCE && event.cause() != Cause.DRAIN;
      case INSTANCE_FAILED, INSTANCE_ADDED, MACHINE_FAILED, MACHINE_LEFT, CHECK_CRITICAL -> true;
      default -> false;
    };
  }
}
