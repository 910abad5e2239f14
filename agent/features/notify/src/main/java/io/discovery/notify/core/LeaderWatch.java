package io.discovery.notify.core;

import io.discovery.document.text.Phrases;
import io.discovery.notify.core.Notification.Event;
import io.discovery.notify.part.Incident;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reports that a server has no working leader, which the log cannot carry. Belongs to one thread.
 */
public final class LeaderWatch {
  private record Texts(String kind, String problem, List<String> notes, String recovery) {}

  private final String server;
  private final Texts texts;
  private boolean leaderless;
  private long since;
  private @Nullable Incident reported;

  /**
   * @param server name of this server's node
   */
  public LeaderWatch(String server) {
    this(
        server,
        new Texts(
            "leader",
            " has no leader: the servers have lost their majority, or this server is cut off from"
                + " them",
            List.of(
                "Without a leader, DNS answers with the last known health, writes fail, and no"
                    + " other failure is reported.",
                "Run \"discovery members\" and \"discovery operator raft list-peers -stale\" on "
                    + server
                    + ", then start or reconnect the missing servers."),
            " has a leader again after "));
  }

  private LeaderWatch(String server, Texts texts) {
    this.server = server;
    this.texts = texts;
  }

  /** For a server that leads, but whose entries no majority stores. */
  public static LeaderWatch ofCommits(String server) {
    return new LeaderWatch(
        server,
        new Texts(
            "commits",
            " is the leader, but cannot commit writes: too few servers confirm them",
            List.of(
                "Meanwhile DNS answers with the last known health, and no other failure is"
                    + " reported.",
                "Check the disks of the servers. The agent log of each affected server has a"
                    + " warning."),
            " is no longer stalled; the stall lasted "));
  }

  /**
   * Returns the message to send now, or null.
   *
   * @param hasLeader also true before the server has joined a cluster
   * @param speaks whether this server is the one that reports for all that can reach each other
   */
  public @Nullable Notification step(
      long now, boolean hasLeader, boolean speaks, Timing timing, List<String> contacts) {
    since = leaderless == hasLeader ? now : since;
    leaderless = !hasLeader;
    Incident open = reported;
    if (open == null && leaderless && speaks && now - since >= timing.withoutLeader()) {
      String id = now + "." + texts.kind() + "." + Integer.toHexString(server.hashCode());
      reported = incident(id, since, server + texts.problem(), now, 1, contacts);
      return new Notification(reported, Event.PROBLEM, List.of(), texts.notes());
    }
    if (open != null && hasLeader && now - since >= timing.hold()) {
      reported = null;
      String summary = server + texts.recovery() + Phrases.duration(since - open.sinceMillis());
      return new Notification(
          incident(open.id(), open.sinceMillis(), summary, now, 2, open.contacts()),
          Event.RECOVERY,
          List.of(),
          List.of());
    }
    return null;
  }

  /** Continues its incident, if that is among those of an earlier process. */
  public void resume(long now, List<Incident> earlier) {
    since = now;
    reported = find(texts.kind(), earlier);
  }

  static @Nullable Incident find(String kind, List<Incident> all) {
    return all.stream().filter(it -> it.id().contains("." + kind + ".")).findFirst().orElse(null);
  }

  /** Begins the present wait again, after the clock was set. */
  public void restart(long now) {
    since = now;
  }

  /** The incident that it has reported, until its recovery. */
  public @Nullable Incident open() {
    return reported;
  }

  /** An incident of this server, which is not in the log. */
  public static Incident incident(
      String id, long since, String summary, long now, int count, List<String> contacts) {
    return new Incident(
        id,
        Incident.Kind.MACHINES,
        List.of(),
        List.of(),
        contacts,
        since,
        new Incident.LastMessage(summary, count == 1, now, count),
        null);
  }
}
