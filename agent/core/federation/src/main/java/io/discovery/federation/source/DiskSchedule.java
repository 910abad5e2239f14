package io.discovery.federation.source;

import io.discovery.catalog.Topic;
import java.time.Duration;
import java.util.Map;

/** Decides when a client agent replaces the copy on its disk. Belongs to one thread. */
public final class DiskSchedule {
  /** New names and permissions are stored within this time. */
  public static final Duration STEP = Duration.ofSeconds(5);

  /** Changes of health are stored at most this often, ms, because some flap all day. */
  private static final long CHANGED_MILLIS = 30_000;

  /** An unchanged file is written this often, ms, so that its age is known after a crash. */
  private static final long UNCHANGED_MILLIS = 600_000;

  /** Servers that have just started may refuse a name for a while; the file stays so long. */
  private static final int MAX_ATTEMPTS = 60;

  private Map<Topic, Long> written = Map.of();
  private long writtenMillis;
  private int attempts;

  /**
   * Takes an attempt to follow the names in the file of the last run, and returns whether the copy
   * in memory now replaces that file.
   */
  public boolean supersedes(boolean allFollowed) {
    return allFollowed || ++attempts >= MAX_ATTEMPTS;
  }

  /**
   * Whether the copy must be written now.
   *
   * @param marks the index of each topic
   * @param contactMillis time of the last news from a leader, ms since the epoch
   */
  public boolean isDue(
      Map<Topic, Long> marks, long contactMillis, boolean newPermissions, boolean stopping) {
    long pause = marks.equals(written) ? UNCHANGED_MILLIS : (stopping ? 0 : CHANGED_MILLIS);
    return newPermissions
        || !written.keySet().containsAll(marks.keySet())
        || Math.abs(contactMillis - writtenMillis) >= pause;
  }

  public void stored(Map<Topic, Long> marks, long contactMillis) {
    written = marks;
    writtenMillis = contactMillis;
  }
}
