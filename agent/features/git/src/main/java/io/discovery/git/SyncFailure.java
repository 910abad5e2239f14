package io.discovery.git;

import io.discovery.git.part.GitProblem;
import java.util.Locale;

/** Why a commit is not applied. The message has cause and remedy, and no secret. */
public final class SyncFailure extends Exception {
  private static final long serialVersionUID = 1L;

  /** Longest message, characters. A remote repository controls a part of it. */
  private static final int MAX_TEXT = 2000;

  /** The cause, as a label of a metric and in the API. */
  public enum Kind {
    /** The repository cannot be reached, or refuses the credentials. */
    FETCH,
    /** The SSH server has a key that is not known. */
    HOST_KEY,
    /** The repository lacks the branch, or is empty. */
    BRANCH,
    /** The commit lacks the directory that the setting {@code path} names. */
    PATH,
    /** A file cannot become keys. */
    FILE,
    /** The commit has too many keys or bytes. */
    SIZE,
    /** The commit needs an operator's consent. */
    WAITING,
    /** The cluster does not take the keys. */
    STORE,
    /** The clone on the leader cannot be used. */
    CLONE
  }

  private final Kind kind;
  private final String file;
  private final int line;

  public SyncFailure(Kind kind, String message) {
    this(kind, "", 0, message);
  }

  private SyncFailure(Kind kind, String file, int line, String message) {
    super(printable(message), null, false, false);
    this.kind = kind;
    this.file = printable(file);
    this.line = line;
  }

  /**
   * A problem of one file.
   *
   * @param line 0 if the problem is with the whole file
   */
  static SyncFailure ofFile(String file, int line, String why) {
    return new SyncFailure(Kind.FILE, file, line, file + (line > 0 ? ":" + line : "") + ": " + why);
  }

  /**
   * @param commit empty if the branch was not fetched
   */
  GitProblem asProblem(String commit) {
    return new GitProblem(
        kind.name().toLowerCase(Locale.ROOT), commit, file, line, String.valueOf(getMessage()));
  }

  /** The beginning of a text from outside, on one line, and unchanged by an encoding in UTF-8. */
  static String printable(String text) {
    StringBuilder shown = new StringBuilder();
    text.codePoints()
        .limit(MAX_TEXT)
        .map(
            c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE ? '?' : c)
        .forEach(shown::appendCodePoint);
    return shown.toString();
  }
}
