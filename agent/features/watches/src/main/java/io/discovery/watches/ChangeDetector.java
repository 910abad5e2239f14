package io.discovery.watches;

import io.discovery.catalog.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds changes in successive responses to the same query. A new index alone is not a change: other
 * data may have been written, or the same data again.
 */
public final class ChangeDetector {
  /** The beginning of every event; inside a string the quotes would be escaped. */
  private static final String EVENT = "{\"ID\":\"";

  private static final String NO_EVENT = "none";

  /** The output of a check is ignored, because many checks print something different each time. */
  private static final String OUTPUT = "\"Output\":\"";

  private static final Pattern INDEXES = Pattern.compile("\"(?:Create|Modify)Index\":\\d+");

  private final boolean events;
  private final boolean checks;
  private String mark;
  private String next = "";

  /**
   * Has seen no response yet.
   *
   * @param mark what was handled last, from {@link #mark}; empty: nothing yet
   */
  public ChangeDetector(WatchQuery.Type type, String mark) {
    events = type == WatchQuery.Type.EVENT;
    checks = type == WatchQuery.Type.CHECKS || type == WatchQuery.Type.SERVICE;
    this.mark = mark;
  }

  /**
   * Compares a response with the last one that was handled. Returns the part that must be handled,
   * or null. It counts as new until {@link #handled} is called.
   *
   * @param shown from {@link WatchQuery#shown}
   */
  public @Nullable String seen(String shown) {
    return events ? newEvents(shown) : newContent(shown);
  }

  private @Nullable String newContent(String shown) {
    next = digest(checks ? withoutOutput(shown) : shown);
    return next.equals(mark) ? null : shown;
  }

  private static String withoutOutput(String shown) {
    StringBuilder rest = new StringBuilder();
    int from = 0;
    for (int at = shown.indexOf(OUTPUT); at >= 0; at = shown.indexOf(OUTPUT, from)) {
      rest.append(shown, from, at);
      from = at + OUTPUT.length();
      while (shown.charAt(from) != '"') {
        from += shown.charAt(from) == '\\' ? 2 : 1;
      }
    }
    rest.append(shown, from, shown.length());
    return INDEXES.matcher(rest).replaceAll("");
  }

  /** The events after the last one. Events from before the start of the watch are not handled. */
  private @Nullable String newEvents(String shown) {
    int last = shown.lastIndexOf(EVENT) + EVENT.length();
    next = last < EVENT.length() ? NO_EVENT : shown.substring(last, shown.indexOf('"', last));
    if (mark.isEmpty()) {
      mark = next;
    }
    if (next.equals(mark) || next.equals(NO_EVENT)) {
      return null;
    }
    int known = shown.indexOf(EVENT + mark + '"');
    int first = known < 0 ? shown.indexOf(EVENT) : shown.indexOf(EVENT, known + 1);
    return first < 0 ? null : "[" + shown.substring(first);
  }

  /** Marks the last response as handled. */
  public void handled() {
    mark = next;
  }

  /** Identifies what was handled last, for the agent that continues. */
  public String mark() {
    return mark;
  }

  /** A short name that identifies a text. */
  static String digest(String text) {
    return HexFormat.of().formatHex(Sha256.of(text.getBytes(StandardCharsets.UTF_8)));
  }
}
