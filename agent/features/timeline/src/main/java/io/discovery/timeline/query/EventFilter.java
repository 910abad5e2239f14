package io.discovery.timeline.query;

import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Query;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.EventKind;
import io.discovery.timeline.core.EventKind.Group;
import io.discovery.timeline.core.EventVisibility;
import io.discovery.timeline.core.Selection;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a question selects besides the time. An empty text selects all.
 *
 * @param key the beginning of keys
 * @param by a part of the actor, in lower case
 */
record EventFilter(String service, String node, String key, String by, Set<EventKind> kinds) {
  static EventFilter of(Query query) {
    String service = query.text("service");
    String node = query.text("node");
    String key = query.text("key");
    Set<EventKind> kinds = EnumSet.noneOf(EventKind.class);
    query.all("kind").stream()
        .flatMap(each -> Stream.of(each.split(",", -1)))
        .filter(each -> !each.isBlank())
        .forEach(each -> kinds.addAll(named(each.strip().toLowerCase(Locale.ROOT))));
    if (kinds.isEmpty()) {
      kinds.addAll(EnumSet.allOf(EventKind.class));
    }
    if (!key.isEmpty() && service.isEmpty() && node.isEmpty()) {
      kinds.removeIf(each -> each.group() != Group.KEY);
    }
    if (key.isEmpty()
        && !(service.isEmpty() && node.isEmpty())
        && kinds.stream().allMatch(each -> each.group() == Group.KEY)) {
      throw HttpProblem.bad(
          "keys belong to no service or machine: select them with \"key\", or their writer with"
              + " \"by\"");
    }
    return new EventFilter(service, node, key, query.text("by").toLowerCase(Locale.ROOT), kinds);
  }

  private static List<EventKind> named(String name) {
    List<EventKind> found =
        Stream.of(EventKind.values())
            .filter(each -> each.label().equals(name) || EventText.word(each.group()).equals(name))
            .toList();
    if (found.isEmpty()) {
      throw HttpProblem.bad(
          "Invalid kind: write one of "
              + String.join(", ", Stream.of(Group.values()).map(EventText::word).toList())
              + ", or a kind with an action, such as puppet.failed");
    }
    return found;
  }

  /** What to read, the newest first. Keys belong to no service and no machine. */
  Selection selection(long from, long to) {
    return key.isEmpty()
        ? new Selection(from, to, service, node, true, kinds)
        : new Selection(from, to, "", "", true, kinds);
  }

  /** Says which permissions the reader lacks to see all selected events; empty if none. */
  String hiddenFrom(EventVisibility reader) {
    boolean hasKeys = !key.isEmpty() || (service.isEmpty() && node.isEmpty());
    List<String> lacking = reader.lacks(withoutTime(), hasKeys ? key : null);
    return lacking.isEmpty()
        ? ""
        : "Events may be hidden, because you lack " + String.join(", ", lacking) + ".";
  }

  private Selection withoutTime() {
    return new Selection(0, Long.MAX_VALUE, service, node, true, kinds);
  }

  /**
   * Selects among the events of {@link #selection}. With a key and a service or machine, the events
   * of both are selected.
   */
  boolean selects(Event event) {
    // A summary of keys without an actor may include that writer.
    boolean ofAnyWriter =
        event.kind().group() == Group.KEY && event.count() > 1 && event.actor().isEmpty();
    if (!by.isEmpty() && !ofAnyWriter && !event.by().toLowerCase(Locale.ROOT).contains(by)) {
      return false;
    }
    if (!key.isEmpty() && event.kind().group() == Group.KEY) {
      // A summary without a name may include the key.
      return event.subject().startsWith(key) || event.subject().isEmpty();
    }
    return withoutTime().matches(event);
  }
}
