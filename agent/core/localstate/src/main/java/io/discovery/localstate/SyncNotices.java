package io.discovery.localstate;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Service;
import io.discovery.document.LogText;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Logs the changes that the agent makes in the catalog: one line for each service and check, once
 * the change is in the catalog. Unchanged entries, as after a restart, get no line.
 */
final class SyncNotices {
  /**
   * Maximum number of lines for one burst of changes: more than a machine usually declares. One
   * further line counts the rest, so that a first start with thousands of services does not flood
   * the log.
   */
  static final int MAX_LINES = 50;

  /** Denials are a warning after this time, ns: a new agent may wait for its token. */
  private static final long DENIED_NANOS = 10_000_000_000L;

  /** Denials that are further apart are unrelated: several retries, ns. */
  private static final long DENIAL_GAP_NANOS = 30_000_000_000L;

  private static final String NOT_DECLARED =
      " reason=\"not registered with this node's agent\"; register it with the agent, or in the"
          + " catalog under a node that runs no agent";

  private enum Action {
    REGISTERED,
    CHANGED,
    DEREGISTERED
  }

  /** A submitted change, with the name of the service or check. */
  private record Change(Action action, String name, boolean repair) {}

  private final CatalogState catalog;
  private final DesiredState desired;
  private final UndeclaredEntries undeclared;
  private final Map<SyncItem, Change> submitted = new HashMap<>();

  /** Items that were in the catalog as declared, and whose declaration has not changed since. */
  private final Set<SyncItem> steady = new HashSet<>();

  /** Items whose repair was logged since the last full comparison. */
  private final Set<SyncItem> repaired = new HashSet<>();

  private long deniedUntil = Long.MIN_VALUE;
  private long warnAt;
  private int lines;
  private int services;
  private int checks;

  SyncNotices(CatalogState catalog, DesiredState desired, UndeclaredEntries undeclared) {
    this.catalog = catalog;
    this.desired = desired;
    this.undeclared = undeclared;
  }

  /** Handles an item whose desired state may have changed. */
  void desiredChanged(SyncItem subject) {
    steady.remove(subject);
  }

  /** Handles the start of a full comparison. */
  void compared() {
    repaired.clear();
  }

  /** Records that a command for the item is submitted. */
  void submitted(SyncItem subject) {
    Change change =
        switch (subject) {
          case SyncItem.OfNode _ -> null;
          case SyncItem.OfService s ->
              of(subject, desired.service(s.id()), catalog.service(s.id()));
          case SyncItem.OfCheck c -> of(subject, desired.check(c.id()), catalog.check(c.id()));
        };
    if (change != null) {
      submitted.merge(subject, change, SyncNotices::merge);
    }
  }

  /**
   * An item that is registered and then changed before the first change was visible counts as
   * registered.
   */
  private static Change merge(Change first, Change second) {
    return first.action() == Action.REGISTERED && second.action() == Action.CHANGED
        ? first
        : second;
  }

  private Change of(SyncItem subject, @Nullable Service expected, @Nullable Service found) {
    if (expected == null) {
      return new Change(Action.DEREGISTERED, nameOf(found), false);
    }
    Action action = found == null ? Action.REGISTERED : Action.CHANGED;
    return new Change(action, expected.name(), steady.contains(subject));
  }

  private @Nullable Change of(SyncItem subject, @Nullable Check expected, @Nullable Check found) {
    if (expected == null) {
      return new Change(Action.DEREGISTERED, nameOf(found), false);
    }
    if (found == null) {
      return new Change(Action.REGISTERED, expected.name(), steady.contains(subject));
    }
    boolean onlyItsResult =
        catalog.has(expected)
            && found.name().equals(expected.name())
            && found.serviceId().equals(expected.serviceId());
    return onlyItsResult
        ? null
        : new Change(Action.CHANGED, expected.name(), steady.contains(subject));
  }

  /** Logs the change of an item that is now in the catalog as desired. */
  void onSynced(SyncItem subject, StepContext step) {
    boolean declared = desired.has(subject);
    if (declared) {
      steady.add(subject);
    }
    Change change = submitted.remove(subject);
    boolean done = change != null && declared == (change.action() != Action.DEREGISTERED);
    if (change != null && done && (!change.repair() || repaired.add(subject))) {
      log(subject, change, step);
    }
  }

  private void log(SyncItem subject, Change change, StepContext step) {
    String source = undeclared.source(subject);
    if (source != null && source.isEmpty()) {
      return; // interventions and announcements are logged by their own classes
    }
    if (lines >= MAX_LINES) {
      services += subject instanceof SyncItem.OfService ? 1 : 0;
      checks += subject instanceof SyncItem.OfCheck ? 1 : 0;
      return;
    }
    lines++;
    String what = " " + change.action().name().toLowerCase(Locale.ROOT);
    String more = source == null ? NOT_DECLARED : " source=" + LogText.value(source);
    String why = change.repair() ? "; another writer had changed or removed it in the catalog" : "";
    step.notice(named(subject, what, change.name()) + more + why);
  }

  private String named(SyncItem subject, String what, String name) {
    return switch (subject) {
      case SyncItem.OfNode _ -> "node" + what;
      case SyncItem.OfService s -> "service" + what + ids(s.id(), name);
      case SyncItem.OfCheck c -> {
        Check expected = desired.check(c.id());
        String evaluated = expected == null ? "" : expected.serviceId();
        String service = evaluated.isEmpty() ? "" : " service=" + LogText.value(evaluated);
        yield "check" + what + ids(c.id(), name) + service;
      }
    };
  }

  private static String ids(String id, String name) {
    return " id=" + LogText.value(id) + " name=" + LogText.value(name);
  }

  /** Logs an entry that another client registered and that stays until the next full comparison. */
  void left(SyncItem subject, StepContext step) {
    String name =
        switch (subject) {
          case SyncItem.OfNode _ -> "";
          case SyncItem.OfService s -> nameOf(catalog.service(s.id()));
          case SyncItem.OfCheck c -> nameOf(catalog.check(c.id()));
        };
    step.notice(
        named(subject, " registered", name)
            + " source=catalog; this agent does not declare it, and will deregister it at the next"
            + " full sync with the catalog; to keep it, register it with this agent, or in the"
            + " catalog under a node that runs no agent");
  }

  private static String nameOf(@Nullable Service service) {
    return service == null ? "" : service.name();
  }

  private static String nameOf(@Nullable Check check) {
    return check == null ? "" : check.name();
  }

  /**
   * Logs each outage once, and warns once of denials that last. Other commands may succeed between
   * them.
   *
   * @param first whether the command before it succeeded
   */
  void failed(CommandOutcome.Failed failure, boolean first, StepContext step) {
    boolean repeated = failure.denied() && step.now < deniedUntil;
    if (failure.denied()) {
      deniedUntil = step.now + DENIAL_GAP_NANOS;
      warnAt = repeated ? warnAt : step.now + DENIED_NANOS;
    }
    if (repeated && step.now >= warnAt) {
      warnAt = Long.MAX_VALUE;
      step.warn(
          "the servers refuse updates of this node ("
              + failure.why()
              + "), so the catalog may show outdated services and health; the agent keeps"
              + " retrying");
    } else if (first && !repeated) {
      step.notice("cannot update the catalog (" + failure.why() + "); the agent keeps retrying");
    }
  }

  /** Handles the end of a burst: all changes are in the catalog. */
  void idle(StepContext step) {
    if (services + checks > 0) {
      step.notice(
          "too many of this node's catalog entries changed to log each one; not logged: services="
              + services
              + " checks="
              + checks
              + "; \"discovery catalog services\" lists the"
              + " current services");
    }
    lines = 0;
    services = 0;
    checks = 0;
  }
}
