package io.discovery.document;

/**
 * An error message in three parts: what was refused, why, and the remedy.
 *
 * @param source name of the file or request
 * @param key path of the key, such as {@code service.checks[0].interval}; empty for the whole
 *     document
 * @param value the refused value, shortened; empty if there is none to show
 * @param reason why it was refused
 * @param remedy the remedy: what to write or do instead
 */
public record Problem(
    String source, Position at, String key, String value, String reason, String remedy, Kind kind) {

  /** The problems that a caller tells from others. */
  public enum Kind {
    OTHER,
    INVALID_DURATION,
    INVALID_UUID,
    /** The object has none of the keys that select its kind, or names an unknown kind. */
    UNKNOWN_KIND,
    /** The author of the document may not have commands run. */
    COMMAND_NOT_ALLOWED
  }

  /** A problem that only people tell from others. */
  public Problem(
      String source, Position at, String key, String value, String reason, String remedy) {
    this(source, at, key, value, reason, remedy, Kind.OTHER);
  }

  /** The same for a caller that shows the remedy separately. */
  public Problem withoutRemedy() {
    return new Problem(source, at, key, value, reason, "", kind);
  }

  /** {@code file:line:column: key: reason (value); remedy}, on one line. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(source);
    text.append(':').append(at.line()).append(':').append(at.column()).append(": ");
    if (!key.isEmpty()) {
      text.append(key).append(": ");
    }
    text.append(reason);
    if (!value.isEmpty()) {
      text.append(" (").append(value).append(')');
    }
    if (!remedy.isEmpty()) {
      text.append("; ").append(remedy);
    }
    return text.toString();
  }
}
