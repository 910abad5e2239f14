package io.discovery.document;

import java.util.ArrayList;
import java.util.List;

/** Collects the problems and notices of one document. Used by one thread. */
public final class Problems {
  /**
   * Maximum number of problems kept for each document. More do not help the reader, and an invalid
   * document must not fill the log.
   */
  public static final int MAX_KEPT = 20;

  private final String source;
  private final List<Problem> problems = new ArrayList<>();
  private final List<Problem> notices = new ArrayList<>();

  /**
   * @param source name of the file or request for messages
   */
  public Problems(String source) {
    this.source = source;
  }

  public String source() {
    return source;
  }

  /** Adds a problem, which refuses the document. */
  public void add(Position at, String key, String value, String reason, String remedy) {
    add(new Problem(source, at, key, value, reason, remedy));
  }

  void add(Problem problem) {
    if (problems.size() < MAX_KEPT) {
      problems.add(problem);
    }
  }

  /** Adds a notice, which does not refuse the document. */
  public void notice(Position at, String key, String value, String reason, String remedy) {
    if (notices.size() < MAX_KEPT) {
      notices.add(new Problem(source, at, key, value, reason, remedy));
    }
  }

  /** Whether there are no problems. */
  public boolean none() {
    return problems.isEmpty();
  }

  /** All problems, in the order in which they were found. */
  public List<Problem> all() {
    return List.copyOf(problems);
  }

  /** All notices. */
  public List<Problem> notices() {
    return List.copyOf(notices);
  }
}
