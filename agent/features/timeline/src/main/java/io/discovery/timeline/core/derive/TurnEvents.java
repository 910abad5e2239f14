package io.discovery.timeline.core.derive;

import io.discovery.catalog.MapDiff;
import io.discovery.rolling.part.RollingState;
import io.discovery.rolling.part.Turn;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.EventKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * The events of turns. Each run of Puppet replaces a turn that is held back or has failed by one
 * with another id, which is no event by itself.
 */
final class TurnEvents {
  private TurnEvents() {}

  static void add(EntryEvents events) {
    List<Event.Builder> started = new ArrayList<>();
    MapDiff.between(
        RollingState.in(events.entry.before()).nodes(),
        RollingState.in(events.entry.after()).nodes(),
        (_, was, now) -> {
          String node = now != null ? now.node() : Objects.requireNonNull(was).node();
          List<Turn> before = was == null ? List.of() : was.turns();
          List<Turn> after = now == null ? List.of() : now.turns();
          for (Turn old : before) {
            if (old.state().isOpen() && after.stream().noneMatch(turn -> continues(turn, old))) {
              events.add(event(EventKind.TURN_ENDED, node, old));
            }
          }
          for (Turn turn : after) {
            EventKind kind = kind(turn);
            if (before.stream().anyMatch(old -> kind(old) == kind && repeats(turn, old))) {
              continue;
            }
            if (kind == EventKind.TURN_STARTED) {
              started.add(event(kind, node, turn));
            } else {
              events.add(event(kind, node, turn));
            }
          }
        });
    // The entry that ends a turn also grants the next ones.
    started.forEach(events::add);
  }

  private static boolean isSame(Turn turn, Turn old) {
    return turn.request().id().equals(old.request().id());
  }

  private static boolean repeats(Turn turn, Turn old) {
    return turn.state().holds() ? isSame(turn, old) : continues(turn, old);
  }

  private static boolean continues(Turn turn, Turn old) {
    return isSame(turn, old)
        || (turn.state().isOpen()
            && !Collections.disjoint(turn.instances().keySet(), old.instances().keySet()));
  }

  private static EventKind kind(Turn turn) {
    return switch (turn.state()) {
      case PENDING, WAITING -> EventKind.TURN_WAITING;
      case HELD -> EventKind.TURN_STARTED;
      case FAILED -> EventKind.TURN_FAILED;
      case DONE -> EventKind.TURN_DONE;
      case RELEASED -> EventKind.TURN_ENDED;
    };
  }

  private static Event.Builder event(EventKind kind, String node, Turn turn) {
    Turn.Request request = turn.request();
    return Event.of(kind)
        .node(node)
        .services(List.copyOf(turn.instances().values()))
        .actor(request.author())
        .text(kind == EventKind.TURN_FAILED ? request.problem() : request.reason())
        .details(request.run().resources());
  }
}
