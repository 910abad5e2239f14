package io.discovery.timeline.core;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Replaces events by summaries, so that they take less space. A summary is the last event of its
 * kind in a group, with the number of all and the time of the first.
 *
 * <p>Space is divided by max-min fairness, level by level: among kinds, among services or writers,
 * among folders of keys, and among subjects. A group that needs less than an equal share keeps all
 * its events, however many the others have.
 */
public final class Summaries {
  /** Stored size of an event without its texts, approximately; bytes. */
  private static final int FIXED_BYTES = 40;

  private static final int SUBJECT_LEVEL = 4;

  private Summaries() {}

  /** Reduces events to approximately that many bytes. */
  public static List<Event> limit(List<Event> events, long bytes) {
    List<Event> kept = new ArrayList<>();
    reduce(events, size(events), 0, bytes, kept);
    return inOrder(kept);
  }

  /** Reduces only the events of keys, to approximately that many bytes. */
  public static List<Event> limitKeys(List<Event> events, long bytes) {
    long size = size(events);
    if (size <= bytes) {
      return events;
    }
    List<Event> kept = new ArrayList<>();
    List<Event> keys = new ArrayList<>();
    for (Event each : events) {
      (isKey(each) ? keys : kept).add(each);
    }
    reduce(keys, size - size(kept), 1, bytes, kept);
    return inOrder(kept);
  }

  /** Summarises what follows the first events of each subject. */
  public static List<Event> limitRepeats(List<Event> events, int most) {
    List<Event> kept = new ArrayList<>();
    for (List<Event> each : groups(events, Summaries::subject)) {
      keepFirst(each, Math.min(most, each.size()), kept);
    }
    return inOrder(kept);
  }

  /** Whether it is a summary that may stand for events of any machine. */
  public static boolean isOfAnyNode(Event event) {
    return event.count() > 1 && event.node().isEmpty() && !isKey(event);
  }

  /** Whether it is a summary that may stand for events of any service. */
  public static boolean isOfAnyService(Event event) {
    return isOfAnyNode(event) && event.services().isEmpty();
  }

  /** The part of a summary up to a position. Its count is an estimate, and its state unknown. */
  static Event beginning(Event summary, Position end, int ordinal) {
    long duration = Math.max(1, summary.millis() - summary.firstMillis());
    double share = Math.min(1, (double) (end.millis() - summary.firstMillis()) / duration);
    return nameless(summary)
        .at(end.index(), ordinal, end.millis())
        .services(summary.services())
        .repeated(Math.max(2, (int) (share * summary.count())), summary.firstMillis())
        .build();
  }

  private static void reduce(
      List<Event> events, long size, int level, long bytes, List<Event> kept) {
    if (size <= bytes || events.isEmpty()) {
      kept.addAll(events);
      return;
    }
    if (level > SUBJECT_LEVEL) {
      keepFirst(events, (int) (events.size() * bytes / size / 2), kept);
      return;
    }
    if (haveOneName(events, level)) {
      reduce(events, size, level + 1, bytes, kept);
      return;
    }
    // Each group needs room for a summary; those that come too late share one.
    Map<Object, List<Event>> groups = new LinkedHashMap<>();
    List<Event> late = new ArrayList<>();
    long reserved = 0;
    for (Event each : events) {
      Object name = name(each, level);
      List<Event> group = groups.get(name);
      if (group == null && reserved <= bytes) {
        group = new ArrayList<>();
        groups.put(name, group);
        reserved += size(each);
      }
      (group == null ? late : group).add(each);
    }
    keepFirst(late, 0, kept);
    List<Map.Entry<Long, List<Event>>> bySize = new ArrayList<>();
    groups.values().forEach(each -> bySize.add(Map.entry(size(each), each)));
    bySize.sort(Map.Entry.comparingByKey());
    long left = bytes;
    for (int i = 0; i < bySize.size(); i++) {
      long share = Math.min(bySize.get(i).getKey(), left / (bySize.size() - i));
      reduce(bySize.get(i).getValue(), bySize.get(i).getKey(), level + 1, share, kept);
      left -= share;
    }
  }

  /** Many events at once mostly come from one writer, in one folder. */
  private static boolean haveOneName(List<Event> events, int level) {
    Object first = name(events.getFirst(), level);
    for (Event each : events) {
      if (!first.equals(name(each, level))) {
        return false;
      }
    }
    return true;
  }

  private static Object name(Event event, int level) {
    return switch (level) {
      // Short-lived instances must not take the space of failures.
      case 0 -> event.cause() == Event.Cause.REGISTRATION ? event.cause() : event.kind().group();
      case 1 -> isKey(event) ? event.actor() : event.services();
      case 2 -> isKey(event) ? folder(event.subject(), 0) : event.node();
      case 3 -> isKey(event) ? folder(event.subject(), event.subject().indexOf('/') + 1) : "";
      default -> isKey(event) ? event.subject() : subject(event);
    };
  }

  private static String folder(String key, int from) {
    return key.substring(0, key.indexOf('/', from) + 1);
  }

  private static Object subject(Event event) {
    return List.of(
        event.kind().group(),
        event.node(),
        event.services(),
        event.subject(),
        event.check(),
        event.actor());
  }

  private static void keepFirst(List<Event> events, int count, List<Event> kept) {
    if (events.size() == 1) {
      // It is its own summary.
      kept.add(events.getFirst());
      return;
    }
    kept.addAll(events.subList(0, count));
    for (List<Event> each : groups(events.subList(count, events.size()), Summaries::action)) {
      kept.add(summary(each));
    }
  }

  /** A total outage has a summary of its own, so that milder events do not hide it. */
  private static Object action(Event event) {
    return isAction(event) ? event.subject() : List.of(event.kind(), event.isOfTotalOutage());
  }

  private static Event summary(List<Event> events) {
    Event last = events.getLast();
    long count = 0;
    long first = last.millis();
    boolean sameServices = true;
    boolean sameSubject = true;
    boolean sameActor = true;
    for (Event each : events) {
      count += each.count();
      first = Math.min(first, each.firstMillis());
      sameServices &= each.services().equals(last.services());
      sameActor &= each.actor().equals(last.actor());
      sameSubject =
          sameSubject
              && each.subject().equals(last.subject())
              && each.node().equals(last.node())
              && each.check().equals(last.check());
    }
    Event.Builder summary = sameServices && sameSubject ? last.toBuilder() : nameless(last);
    if (sameServices) {
      summary.services(last.services()).counts(last.before(), last.after());
    }
    if (isKey(last) && sameActor) {
      summary.actor(last.actor());
    }
    return summary.repeated((int) Math.min(count, Integer.MAX_VALUE), first).build();
  }

  /** Permissions depend on names, so texts go with them. */
  private static Event.Builder nameless(Event event) {
    return Event.of(event.kind())
        .at(event.index(), event.ordinal(), event.millis())
        .subject(isAction(event) ? event.subject() : "");
  }

  private static Collection<List<Event>> groups(List<Event> events, Function<Event, Object> name) {
    Map<Object, List<Event>> groups = new LinkedHashMap<>();
    for (Event each : events) {
      groups.computeIfAbsent(name.apply(each), _ -> new ArrayList<>()).add(each);
    }
    return groups.values();
  }

  private static List<Event> inOrder(List<Event> events) {
    events.sort(Comparator.comparingLong(Event::index).thenComparingInt(Event::ordinal));
    return events;
  }

  private static boolean isKey(Event event) {
    return event.kind().group() == EventKind.Group.KEY;
  }

  private static boolean isAction(Event event) {
    return event.kind() == EventKind.OPERATOR_ACTION;
  }

  private static long size(List<Event> events) {
    long size = 0;
    for (Event each : events) {
      size += size(each);
    }
    return size;
  }

  /** Its stored size, estimated without the cost of encoding it. */
  static int size(Event event) {
    return FIXED_BYTES
        + event.node().length()
        + event.subject().length()
        + event.check().length()
        + event.text().length()
        + event.actor().length()
        + event.token().length()
        + event.version().length()
        + length(event.services())
        + length(event.details());
  }

  private static int length(List<String> texts) {
    int length = texts.size();
    for (int i = 0; i < texts.size(); i++) {
      length += texts.get(i).length();
    }
    return length;
  }
}
