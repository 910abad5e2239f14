package io.discovery.client;

import io.discovery.catalog.Topic;
import io.discovery.federation.Poll;
import io.discovery.federation.Update;
import io.discovery.federation.Version;
import java.time.Duration;
import java.util.List;

/**
 * Rebuilt servers know only the instances whose agents have found them. So a service keeps its
 * content from the old cluster until the others have had time to register. Any thread.
 */
final class NewCluster {
  /** An agent looks for servers every two seconds, and repeats a failed write within five. */
  private static final Duration SETTLE = Duration.ofSeconds(10);

  private long epoch;
  private long settledAt;

  /** Returns after how long the poll is to be repeated; zero if its answer counts. */
  synchronized Duration delay(long now, Poll poll, List<Update> updates) {
    Poll.Wanted wanted = poll.topics().getFirst();
    boolean hasService =
        !wanted.seen().equals(Version.NONE)
            && (wanted.topic() instanceof Topic.OfService
                || wanted.topic() instanceof Topic.OfBriefService);
    if (!hasService
        || updates.isEmpty()
        || !(updates.getFirst() instanceof Update.Changed changed)
        || changed.version().epoch() == wanted.seen().epoch()) {
      return Duration.ZERO;
    }
    if (changed.version().epoch() != epoch) {
      epoch = changed.version().epoch();
      settledAt = now + SETTLE.toNanos();
    }
    return Duration.ofNanos(Math.max(0, settledAt - now));
  }
}
