package io.discovery.local;

import io.discovery.localstate.LocalView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The current view of the local state, and callbacks for its changes. Published by one thread. */
public final class LocalViews {
  private final Set<Runnable> waiting = ConcurrentHashMap.newKeySet();
  private volatile LocalView now =
      new LocalView(Collections.emptySortedMap(), Collections.emptySortedMap());

  /** The current state. */
  public LocalView now() {
    return now;
  }

  /** Publishes a view. Callbacks run if services or their sources have changed. */
  public void publish(LocalView next) {
    boolean changed =
        !next.services().equals(now.services())
            || next.filesIncomplete() != now.filesIncomplete()
            || !Objects.equals(next.fromFiles(), now.fromFiles());
    now = next;
    if (changed) {
      for (Runnable each : new ArrayList<>(waiting)) {
        if (waiting.remove(each)) {
          each.run();
        }
      }
    }
  }

  /** Runs the callback once, after the next change of a service. It must not block. */
  public void await(Runnable next) {
    waiting.add(next);
  }

  /** Removes a callback. */
  public void forget(Runnable next) {
    waiting.remove(next);
  }
}
