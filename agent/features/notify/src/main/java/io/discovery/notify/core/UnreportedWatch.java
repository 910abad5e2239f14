package io.discovery.notify.core;

import io.discovery.notify.core.Notification.Event;
import io.discovery.notify.part.Incident;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reports failures for which the leader opens no incident: it lacks the settings, or cannot write
 * to the log. Belongs to one thread.
 */
public final class UnreportedWatch {
  private final String server;
  private boolean behind;
  private long version;
  private long since;
  private @Nullable Incident reported;

  /**
   * @param server name of this server's node
   */
  public UnreportedWatch(String server) {
    this.server = server;
  }

  /**
   * Returns the message to send now, or null.
   *
   * @param unreported see {@link Notifier#unreported}
   * @param alertsVersion changes when the leader writes an incident
   */
  public @Nullable Notification step(
      long now, List<String> unreported, long alertsVersion, Timing timing, List<String> contacts) {
    if (behind == unreported.isEmpty() || version != alertsVersion) {
      since = now;
    }
    behind = !unreported.isEmpty();
    version = alertsVersion;
    Incident open = reported;
    if (open == null && behind && now - since >= timing.unreported()) {
      String id = now + ".unreported." + Integer.toHexString(server.hashCode());
      String summary = server + " sees failures that the leader does not report";
      reported = LeaderWatch.incident(id, since, summary, now, 1, contacts);
      List<String> notes = new ArrayList<>(unreported);
      notes.add(
          "Until this is fixed, new failures are not reported either. Run \"discovery notify\" on"
              + " the leader, and read its agent log. All servers need the same \"notify\" settings"
              + " and a disk with free space.");
      return new Notification(reported, Event.PROBLEM, List.of(), notes);
    }
    if (open != null && !behind && now - since >= timing.hold()) {
      reported = null;
      String summary = server + " no longer sees unreported failures";
      return new Notification(
          LeaderWatch.incident(open.id(), open.sinceMillis(), summary, now, 2, open.contacts()),
          Event.RECOVERY,
          List.of(),
          List.of());
    }
    return null;
  }

  /** See {@link LeaderWatch#resume}. */
  public void resume(long now, List<Incident> earlier) {
    since = now;
    reported = LeaderWatch.find("unreported", earlier);
  }

  /** Called instead of {@link #step} while the leader's decisions cannot be judged. */
  public void restart(long now) {
    since = now;
  }

  /** The incident that it has reported, until its recovery. */
  public @Nullable Incident open() {
    return reported;
  }
}
