package io.discovery.git;

import io.discovery.git.part.GitSource;
import java.time.Duration;
import java.util.Set;

/** Decides when the leader polls a source and handles edits. Time and randomness are parameters. */
final class PollSchedule {
  /** A failed poll is repeated after this time at the latest, however long the interval is. */
  static final Duration RETRY = Duration.ofMinutes(1);

  /** Time between two log lines about edits, and between two reverts of a writer that insists. */
  static final Duration EDIT_PAUSE = Duration.ofSeconds(10);

  /** A poll is early by up to this share, so that clusters do not poll at the same time. */
  private static final double JITTER = 0.2;

  private final GitSettings settings;
  private long term = -1;
  private long sourceIndex;
  private long pollAt;
  private boolean pausesEdits;
  private long editsAt;
  private Set<String> handled = Set.of();

  PollSchedule(GitSettings settings) {
    this.settings = settings;
  }

  /**
   * A new leader polls at once, and so does one whose state a restore has replaced.
   *
   * @param now by a monotonic clock, ns
   */
  boolean isPollDue(long now, long presentTerm, GitSource source) {
    return presentTerm != term || source.index() != sourceIndex || now - pollAt >= 0;
  }

  /**
   * Records the end of a poll.
   *
   * @param random from 0 to 1
   */
  void polled(long now, long presentTerm, GitSource source, boolean succeeded, double random) {
    Duration interval = settings.interval();
    Duration wait = succeeded || interval.compareTo(RETRY) < 0 ? interval : RETRY;
    term = presentTerm;
    sourceIndex = source.index();
    pollAt = now + (long) (wait.toNanos() * (1 - JITTER * random));
  }

  /** Whether the edited keys are to be reported or reverted now. */
  boolean takeEdits(long now, Set<String> edited) {
    if (pausesEdits && now - editsAt < 0) {
      return false;
    }
    boolean due = !edited.isEmpty() && (settings.revertEdits() || !edited.equals(handled));
    handled = edited;
    pausesEdits = due;
    editsAt = now + EDIT_PAUSE.toNanos();
    return due;
  }
}
