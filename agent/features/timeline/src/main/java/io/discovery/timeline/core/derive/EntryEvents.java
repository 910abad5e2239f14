package io.discovery.timeline.core.derive;

import io.discovery.catalog.AppliedEntry;
import io.discovery.catalog.Expectations;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.AclToken;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.values.Versioned;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.EventKind;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects the events of one entry, gives them their position and time, and limits their size. */
final class EntryEvents {
  /** Longest text, characters: the beginning of a check's output, which names the fault. */
  static final int MAX_TEXT = 400;

  /** Longest name of a machine, service or key, characters. */
  static final int MAX_NAME = 1024;

  /** Most services of an event: more than a usual machine has. */
  private static final int MAX_SERVICES = 128;

  /** Characters of an accessor id that tell tokens apart. */
  private static final int ACCESSOR_PREFIX = 8;

  final AppliedEntry entry;
  private final String client;
  private final List<Event> events = new ArrayList<>(1);

  EntryEvents(AppliedEntry entry, String client) {
    this.entry = entry;
    this.client = client;
  }

  List<Event> all() {
    return events;
  }

  void add(Event.Builder event) {
    Event given = event.build();
    event
        .at(entry.after().index(), events.size(), entry.wallMillis())
        .node(name(given.node()))
        .subject(
            given.kind().group() == EventKind.Group.KEY
                ? name(given.subject())
                : line(given.subject()))
        .check(line(given.check()))
        .text(line(given.text()))
        .actor(line(given.actor()))
        .token(line(given.token()))
        .version(line(given.version()));
    if (!given.services().isEmpty()) {
      Set<String> services = new LinkedHashSet<>();
      for (String each : given.services()) {
        if (services.size() < MAX_SERVICES && !name(each).isEmpty()) {
          services.add(each);
        }
      }
      event.services(List.copyOf(services));
    }
    if (!given.details().isEmpty()) {
      event.details(
          given.details().stream().limit(Event.MAX_DETAILS).map(EntryEvents::line).toList());
    }
    events.add(event.build());
  }

  /** Makes the client of the entry the actor of an event. */
  Event.Builder byClient(Event.Builder event) {
    return byClient(event, "");
  }

  /**
   * The same for a command with an author.
   *
   * @param author the name that the client has given, which nothing proves
   */
  Event.Builder byClient(Event.Builder event, String author) {
    if (client.isEmpty()) {
      return event.actor(author);
    }
    String accessor = entry.origin().accessor();
    Versioned<AclToken> token =
        accessor.isEmpty() || accessor.equals(AclToken.ANONYMOUS_ID)
            ? null
            : entry.before().acl().tokens().get(accessor);
    String actor = client;
    if (token != null) {
      actor += " with token " + accessor.substring(0, Math.min(accessor.length(), ACCESSOR_PREFIX));
      event.token(token.value().description());
    }
    return event.actor(
        author.isEmpty() || actor.startsWith(author) ? actor : author + ", as " + actor);
  }

  /** Sets the machine of an event, with the services that it has or had before the entry. */
  Event.Builder onMachine(Event.Builder event, String node) {
    List<String> services = new ArrayList<>();
    for (Snapshot state : List.of(entry.before(), entry.after())) {
      NodeEntry on = state.registry().findNode(node);
      if (on != null) {
        on.services().values().forEach(each -> services.add(each.value().name()));
      }
    }
    Expectations.absentOn(entry.before(), node).forEach(it -> services.add(it.service().name()));
    return event.node(node).services(services);
  }

  /** A name that is too long is left out, because a part of it could have other permissions. */
  private static String name(String name) {
    return name.length() > MAX_NAME ? "" : name;
  }

  /** The beginning of a text, with blanks in place of control characters. */
  private static String line(String text) {
    if (text.isEmpty()) {
      return text;
    }
    String line = text;
    if (text.length() > MAX_TEXT) {
      boolean inPair = Character.isHighSurrogate(text.charAt(MAX_TEXT - 1));
      line = text.substring(0, inPair ? MAX_TEXT - 1 : MAX_TEXT) + "…";
    }
    for (int i = 0; i < line.length(); i++) {
      if (Character.isISOControl(line.charAt(i))) {
        line = line.replace(line.charAt(i), ' ');
      }
    }
    return line.strip();
  }
}
