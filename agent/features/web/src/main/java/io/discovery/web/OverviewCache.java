package io.discovery.web;

import io.discovery.catalog.Snapshot;
import io.discovery.web.OverviewJson.Overview;
import java.lang.ref.WeakReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The last overview. One change wakes all open pages, and each answer looks at every machine.
 * Belongs to one thread.
 */
final class OverviewCache {
  /** Silences and acknowledgements end without a change of the state. In ms. */
  static final long MAX_AGE = 1000;

  private WeakReference<Snapshot> state = new WeakReference<>(Snapshot.EMPTY);
  private boolean hasLeader;
  private long madeAt;
  private @Nullable Overview last;

  /** Only clients that may read everything share an answer. */
  Overview get(ProblemList.View view, Supplier<Overview> make) {
    if (!view.whole()) {
      return make.get();
    }
    if (last == null
        || !state.refersTo(view.state())
        || hasLeader != view.hasLeader()
        || Math.abs(view.now() - madeAt) >= MAX_AGE) {
      last = make.get();
      state = new WeakReference<>(view.state());
      hasLeader = view.hasLeader();
      madeAt = view.now();
    }
    return last;
  }
}
