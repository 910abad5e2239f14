package io.discovery.localstate;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.checkpoint.Checkpoint;
import io.discovery.localstate.checkpoint.Resumption;
import io.discovery.localstate.definition.AnnouncePolicy;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * New services that must not be answered before the end of the Puppet run that creates them.
 *
 * <p>Puppet writes the definition, installs the package and starts the service in any order, which
 * can take minutes. So a new service with {@code announce: after_run} waits. Until then it has a
 * critical check that gives the reason. The wait ends when one of these conditions is true:
 *
 * <ul>
 *   <li>a run of the Puppet agent was in progress and has ended;
 *   <li>no such run was observed for the settle time, because {@code puppet apply} takes no lock,
 *       and neither does an operator who writes files;
 *   <li>the service has waited for {@link #LONGEST}, because a Puppet run that hangs must not hide
 *       a service for ever.
 * </ul>
 *
 * <p>Only new services wait. Services that are already answered, and those that were declared here
 * a short time ago or when the previous process ended, do not: to hold them back would cause an
 * outage.
 */
final class Announcements {
  /** Maximum time for which a service waits, whatever the Puppet run does: 5 min in ns. */
  static final long LONGEST = 300_000_000_000L;

  /**
   * A removed service that returns within this time is not new: 1 h in ns. This is twice the
   * default interval of Puppet runs, because one run restores what the previous one purged by
   * mistake.
   */
  static final long REMEMBERED = 3_600_000_000_000L;

  /** Maximum number of removed services that are remembered: far more than one machine declares. */
  static final int MAX_REMEMBERED = 4096;

  private static final String NAME = "Announcement";

  /** A service that is not announced yet. */
  private static final class Wait {
    final long since;

    /** Whether the state of the Puppet run was reported since then, and the last reported state. */
    boolean reported;

    boolean inProgress;

    /** Whether a run was in progress at any time since then. */
    boolean runSeen;

    Wait(long since) {
      this.since = since;
    }
  }

  private final long settleRun;
  private final Duration settleRunDuration;
  private final TimerQueue timers;

  /** Receives the id of each service whose announcement changed. */
  private final Consumer<String> changed;

  private final Map<String, Wait> waiting = new HashMap<>();

  /** When each announced service was removed or first seen in the catalog, the earliest first. */
  private final Map<String, Long> removed = new LinkedHashMap<>();

  /** How long the services had waited that the previous process has not announced. */
  private final Map<String, Long> waitedBefore = new HashMap<>();

  private Resumption previous = Resumption.FIRST_START;

  Announcements(Duration settleRun, TimerQueue timers, Consumer<String> changed) {
    this.settleRun = settleRun.toNanos();
    this.settleRunDuration = settleRun;
    this.timers = timers;
    this.changed = changed;
  }

  /** Continues the previous process, before any service appears. */
  void resume(Resumption from, long now) {
    previous = from;
    previous.checkpoint().announced().forEach(id -> remember(id, now));
    // After a reboot, the run that is awaited is another one.
    if (previous.kind() == Resumption.Kind.PAUSE) {
      previous.checkpoint().waiting().forEach(waitedBefore::put);
    }
  }

  /** Whether a checkpoint has told which services are new, so that the catalog need not. */
  boolean isResumed() {
    return previous.hasCheckpoint();
  }

  /**
   * The services for a checkpoint.
   *
   * @param declared ids of the services of files
   */
  Checkpoint checkpoint(
      Collection<String> declared, Map<String, Checkpoint.Result> results, long now) {
    Set<String> announced = new TreeSet<>(declared);
    removed.forEach((id, at) -> {
      if (now - at < REMEMBERED) {
        announced.add(id);
      }
    });
    Map<String, Long> waited = new HashMap<>();
    waiting.forEach((id, wait) -> waited.put(id, now - wait.since));
    announced.removeAll(waited.keySet());
    return new Checkpoint(List.copyOf(announced), waited, results);
  }

  boolean isWaiting(String id) {
    return waiting.containsKey(id);
  }

  boolean anyWaiting() {
    return !waiting.isEmpty();
  }

  Set<String> waiting() {
    return Set.copyOf(waiting.keySet());
  }

  /**
   * Handles a service that is declared now and was not before. A new service waits if its
   * definition requires that.
   */
  void appeared(String id, AnnouncePolicy announce, CatalogState catalog, StepContext step) {
    Long at = removed.remove(id);
    boolean known = (at != null && step.now - at < REMEMBERED) || answered(id, catalog);
    if (announce == AnnouncePolicy.AFTER_RUN && !known) {
      Long waited = waitedBefore.remove(id);
      Wait wait = new Wait(waited == null ? step.now : step.now - waited);
      waiting.put(id, wait);
      timers.set(new ScheduledEvent.Announced(id), wait.since + Math.min(settleRun, LONGEST));
    }
  }

  /** Handles a changed definition of a service. */
  void changed(String id, AnnouncePolicy announce) {
    if (announce == AnnouncePolicy.AT_ONCE) {
      announce(id);
    }
  }

  /** Handles a service that is no longer declared. */
  void disappeared(String id, long now) {
    if (waiting.remove(id) == null) {
      remember(id, now);
    } else {
      timers.cancel(new ScheduledEvent.Announced(id));
      changed.accept(id);
    }
  }

  /**
   * Announces the services that take the place of removed ones under another id. Their clients see
   * nothing new, and would find no instance during the wait.
   *
   * @param gone services that were announced until this step
   * @param declared the service with an id
   */
  void replaced(List<Service> gone, Function<String, @Nullable Service> declared) {
    Set<Endpoint> endpoints = gone.stream().map(Endpoint::of).collect(Collectors.toSet());
    for (String id : gone.isEmpty() ? Set.<String>of() : waiting()) {
      Service service = declared.apply(id);
      if (service != null && endpoints.contains(Endpoint.of(service))) {
        announce(id);
      }
    }
  }

  private record Endpoint(String name, String address, int port) {
    static Endpoint of(Service service) {
      return new Endpoint(service.name(), service.address(), service.port());
    }
  }

  private void remember(String id, long now) {
    removed.remove(id);
    removed.put(id, now);
    Iterator<Long> earliest = removed.values().iterator();
    while (earliest.hasNext()
        && (now - earliest.next() >= REMEMBERED || removed.size() > MAX_REMEMBERED)) {
      earliest.remove();
    }
  }

  /**
   * Handles the first view of the catalog. Services that are already answered are not new. Neither
   * are services that return after the agent was restarted between Puppet's purge and its writing
   * of files.
   */
  void firstView(CatalogState catalog, long now) {
    catalog.each(subject -> {
      if (subject instanceof SyncItem.OfService s && answered(s.id(), catalog)) {
        remember(s.id(), now);
      }
    });
    // After a shutdown under an older version, nothing tells a new service from a known one.
    boolean unknown = previous.kind() == Resumption.Kind.UPGRADE && catalog.entry() == null;
    for (String id : waiting()) {
      if (unknown || answered(id, catalog)) {
        announce(id);
      }
    }
  }

  private static boolean answered(String id, CatalogState catalog) {
    return catalog.service(id) != null && catalog.check(AnnouncePolicy.checkId(id)) == null;
  }

  /** Records whether a run of the Puppet agent is in progress. */
  void puppetRun(boolean inProgress, StepContext step) {
    for (String id : waiting()) {
      Wait wait = waiting.get(id);
      if (wait != null) {
        boolean first = inProgress && !wait.runSeen;
        if (!wait.reported) {
          step.notice(
              "service kept out of DNS id=" + id + " until=puppet_run_ends run_seen=" + inProgress);
        }
        wait.reported = true;
        wait.inProgress = inProgress;
        wait.runSeen |= inProgress;
        if (first) {
          changed.accept(id);
        }
        announceIfDue(id, wait, step);
      }
    }
  }

  void due(String id, StepContext step) {
    Wait wait = waiting.get(id);
    if (wait != null) {
      announceIfDue(id, wait, step);
    }
  }

  private void announceIfDue(String id, Wait wait, StepContext step) {
    long waited = step.now - wait.since;
    if (waited >= LONGEST) {
      step.warn(
          "service "
              + id
              + " is now added to DNS although the Puppet run has not ended, because the"
              + " agent waits at most 5m; find out why the run takes so long");
      announce(id);
    } else if (wait.reported && !wait.inProgress && (wait.runSeen || waited >= settleRun)) {
      step.notice("service added to DNS id=" + id + " puppet_run_seen=" + wait.runSeen);
      announce(id);
    } else if (!timers.has(new ScheduledEvent.Announced(id)) || wait.runSeen) {
      timers.set(new ScheduledEvent.Announced(id), wait.since + LONGEST);
    }
  }

  private void announce(String id) {
    if (waiting.remove(id) != null) {
      timers.cancel(new ScheduledEvent.Announced(id));
      changed.accept(id);
    }
  }

  /** The check that holds back a service, or null if the service is announced. */
  @Nullable Check check(@Nullable Service service) {
    Wait wait = service == null ? null : waiting.get(service.id());
    if (service == null || wait == null) {
      return null;
    }
    return new Check(
        AnnouncePolicy.checkId(service.id()),
        NAME,
        CheckStatus.CRITICAL,
        "",
        wait.runSeen ? IN_PROGRESS : noRun(),
        service.id(),
        service.name(),
        service.tags(),
        Check.ANNOUNCEMENT,
        0);
  }

  private static final String IN_PROGRESS =
      "waiting for the end of the Puppet run, which is in progress; the wait lasts 5m at most";

  private String noRun() {
    return "waiting for the end of a Puppet run, in case one starts; otherwise the wait ends after "
        + settleRunDuration.toMillis() / 1000.0
        + "s (settle_run)";
  }
}
