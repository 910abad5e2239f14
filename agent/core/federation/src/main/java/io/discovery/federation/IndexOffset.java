package io.discovery.federation;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.TopicView;

/**
 * Keeps the indexes that a client agent shows from decreasing when its cluster is replaced: those
 * of the new cluster are raised beyond all that it has shown.
 */
final class IndexOffset {
  /** Epoch of the last content. */
  private long epoch;

  /** Highest index that was shown; 0 before the first content. */
  private long highest;

  private volatile long offset;

  /** Converts an index of the current cluster. Any thread. */
  long toLocal(long index) {
    return index + offset;
  }

  /** Has the next content count as one of a new cluster. */
  void endEpoch() {
    epoch = ~epoch;
  }

  /** Converts a new content. */
  Snapshot changed(Snapshot view, long epochOfView) {
    if (epochOfView != epoch) {
      // One more, because a missing topic may have index 0 and must still count as a change.
      offset = highest == 0 ? 0 : highest + 1;
      epoch = epochOfView;
    }
    highest = Math.max(highest, toLocal(view.index()));
    return offset == 0 ? view : TopicView.withIndexOffset(view, offset);
  }

  /** Returns a converted content at a later index, at which it is still valid. */
  Snapshot validAt(Snapshot view, long epochOfView, long index) {
    if (epochOfView != epoch) {
      return view;
    }
    highest = Math.max(highest, toLocal(index));
    return TopicView.at(view, toLocal(index));
  }
}
