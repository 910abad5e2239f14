package io.discovery.watches;

import io.discovery.catalog.values.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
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
  private static final String FAILED = "failed";

  private static final Pattern TIME = Pattern.compile("\"LTime\":(\\d+)");

  /** The output of a check is ignored, because many checks print something different each time. */
  private static final String OUTPUT = "\"Output\":\"";

  private static final Pattern INDEXES = Pattern.compile("\"(?:Create|Modify)Index\":\\d+");

  private final boolean events;
  private final boolean checks;
  private String mark;
  private long markTime;
  private String next = "";
  private long nextTime;
  private boolean takesOver;

  /**
   * Like the mark, but without the indexes, which a restore changes. The mark needs them: a
   * restored one matches the restored data, although the handler has seen newer data since.
   */
  private String content = "";

  private String nextContent = "";

  /** Grows only with the first response. */
  private final Set<String> handledEvents = new HashSet<>();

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
   * For a watch that starts with its agent. Gossip reports an event once, also across restarts, so
   * all that the agent lists are new.
   */
  static ChangeDetector atStart(WatchQuery.Type type) {
    return new ChangeDetector(type, type == WatchQuery.Type.EVENT ? NO_EVENT : "");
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
    nextContent = checks ? next : digest(INDEXES.matcher(shown).replaceAll(""));
    if (next.equals(mark) || nextContent.equals(content)) {
      handled();
      return null;
    }
    return shown;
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

  /**
   * Continues after other agents. Their record may be older than what they have handled, as after a
   * restore, and may name an event that this agent has not received.
   *
   * @param marks all that this agent has seen in the record
   * @param time the Lamport time of the record's event; 0 if it is unknown
   */
  ChangeDetector after(Collection<String> marks, long time) {
    handledEvents.addAll(marks);
    markTime = time;
    takesOver = true;
    return this;
  }

  private record Event(int start, String id, long time) {}

  private static List<Event> events(String shown) {
    List<Event> all = new ArrayList<>();
    Matcher time = TIME.matcher(shown);
    for (int at = shown.indexOf(EVENT); at >= 0; at = shown.indexOf(EVENT, at + 1)) {
      int id = at + EVENT.length();
      all.add(
          new Event(
              at,
              shown.substring(id, shown.indexOf('"', id)),
              time.find(at) ? Long.parseUnsignedLong(time.group(1)) : 0));
    }
    return all;
  }

  /**
   * The events after the last handled one. Events from before the start of the watch are not
   * handled.
   */
  private @Nullable String newEvents(String shown) {
    List<Event> all = events(shown);
    if (mark.isEmpty() && handledEvents.isEmpty()) {
      all.forEach(each -> handledEvents.add(each.id()));
    } else if (takesOver && all.stream().noneMatch(each -> each.id().equals(mark))) {
      // Only now: the clock of a rebuilt cluster is behind that of a restored record.
      all.stream().filter(it -> it.time() < markTime).forEach(it -> handledEvents.add(it.id()));
    }
    takesOver = false;
    int first = all.size();
    while (first > 0 && !isHandled(all.get(first - 1))) {
      first--;
    }
    if (first > 0 && all.get(first - 1).time() >= markTime) {
      mark = all.get(first - 1).id();
      markTime = all.get(first - 1).time();
    }
    mark = mark.isEmpty() ? NO_EVENT : mark;
    if (first == all.size()) {
      return null;
    }
    next = all.getLast().id();
    nextTime = all.getLast().time();
    return "[" + shown.substring(all.get(first).start());
  }

  private boolean isHandled(Event event) {
    return event.id().equals(mark) || handledEvents.contains(event.id());
  }

  /** Marks the part that {@link #seen} has returned as handled. */
  public void handled() {
    mark = next;
    markTime = nextTime;
    content = nextContent;
  }

  /** Identifies the part that {@link #seen} has returned. */
  String pending() {
    return next;
  }

  /** A handler that has failed may have acted, so a return to the data before is a change, too. */
  void failed() {
    if (!events) {
      mark = FAILED;
      content = "";
    }
  }

  /** The Lamport time of the event that {@link #mark} names, or 0. */
  long markTime() {
    return markTime;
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
