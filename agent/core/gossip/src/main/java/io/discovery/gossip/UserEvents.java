package io.discovery.gossip;

import io.discovery.gossip.message.Limits;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.SerfMessage;
import io.discovery.gossip.message.SerfState;
import io.discovery.gossip.swim.Dissemination.Kind;
import io.discovery.gossip.swim.Swim;
import io.discovery.gossip.wire.MessageSize;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** User events. Each is reported once, however often and however late it arrives. */
final class UserEvents {
  /**
   * Number of Lamport times that are remembered. Each replaces the one that is this many times
   * older. An event that is older than the one in its place may have been reported, so it is not
   * reported again. How far the clock has advanced is irrelevant, because it may have jumped while
   * an event was being sent.
   */
  private static final int RECENT = 512;

  /**
   * Events of one Lamport time; further ones are dropped. Only events that are sent at the same
   * moment have the same time.
   */
  private static final int MAX_PER_TIME = 64;

  private final Swim swim;
  private final Effects effects;
  private final LamportClock clock;

  /** Indexed by Lamport time modulo the length. */
  private final SerfState.@Nullable Events[] recent = new SerfState.Events[RECENT];

  /** Events before this Lamport time are not reported. */
  private long from;

  UserEvents(Swim swim, Effects effects, LamportClock clock) {
    this.clock = clock;
    this.swim = swim;
    this.effects = effects;
  }

  long time() {
    return clock.time();
  }

  /** Events up to that time were reported before the restart. */
  void restore(long time) {
    if (clock.witness(time)) {
      from = time + 1;
    }
  }

  void fire(Input.Fire fire) {
    received(new SerfMessage.Event(clock.time(), fire.name(), fire.payload(), fire.coalesce()));
  }

  void received(SerfMessage.Event event) {
    if (isNew(event)) {
      swim.dissemination().broadcast(Kind.EVENT, null, new Message.User(event));
    }
  }

  /**
   * Merges the events that another member sent in a push/pull.
   *
   * @param ignoreOld whether earlier events are not reported
   */
  void merge(SerfState state, boolean ignoreOld) {
    clock.follow(state.eventTime());
    if (ignoreOld) {
      from = Math.max(from, clock.time());
    }
    for (SerfState.Events events : state.events()) {
      for (SerfState.EventData known : events.events()) {
        isNew(new SerfMessage.Event(events.time(), known.name(), known.payload(), false));
      }
    }
  }

  List<SerfState.Events> recent() {
    List<SerfState.Events> all = new ArrayList<>();
    for (SerfState.Events events : recent) {
      if (events != null) {
        all.add(events);
      }
    }
    return all;
  }

  private boolean isNew(SerfMessage.Event event) {
    if (MessageSize.of(event) > Limits.MAX_MESSAGE_BYTES
        || !clock.witness(event.time())
        || event.time() < from) {
      return false;
    }
    int place = (int) (event.time() % RECENT);
    SerfState.Events before = recent[place];
    if (before != null && before.time() > event.time()) {
      return false;
    }
    List<SerfState.EventData> known =
        before == null || before.time() != event.time()
            ? new ArrayList<>()
            : new ArrayList<>(before.events());
    if (known.size() >= MAX_PER_TIME || known.stream().anyMatch(each -> isSame(each, event))) {
      return false;
    }
    known.add(new SerfState.EventData(event.name(), event.payload()));
    recent[place] = new SerfState.Events(event.time(), known);
    effects.report(
        new Output.Event.Fired(event.time(), event.name(), event.payload(), event.coalesce()));
    return true;
  }

  private static boolean isSame(SerfState.EventData one, SerfMessage.Event other) {
    return one.name().equals(other.name()) && Arrays.equals(one.payload(), other.payload());
  }
}
