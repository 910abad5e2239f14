package io.discovery.serf;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The events that matched this agent, the newest last. One thread writes them, and any thread may
 * read.
 */
public final class UserEvents {
  /** Number of events that are kept, the same as in Consul. */
  private static final int KEPT = 256;

  private final Deque<UserEvent> kept = new ArrayDeque<>();
  private final Set<Runnable> waiting = ConcurrentHashMap.newKeySet();
  private volatile List<UserEvent> published = List.of();

  UserEvents() {}

  void add(UserEvent event) {
    if (kept.size() == KEPT) {
      kept.removeFirst();
    }
    kept.addLast(event);
    published = List.copyOf(kept);
    for (Runnable each : new ArrayList<>(waiting)) {
      if (waiting.remove(each)) {
        each.run();
      }
    }
  }

  /** Returns the events that are kept, in the order of their arrival. */
  public List<UserEvent> recent() {
    return published;
  }

  /** Runs a callback once, after the next event. It must not block. */
  public void await(Runnable next) {
    waiting.add(next);
  }

  /** Removes a callback. */
  public void forget(Runnable next) {
    waiting.remove(next);
  }
}
