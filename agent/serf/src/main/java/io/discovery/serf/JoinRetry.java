package io.discovery.serf;

import io.discovery.runtime.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Joins other members after the start, on a thread of its own that ends after the first success.
 * The first attempts follow each other soon, because members that start together do not find each
 * other at once. Later the pauses are as long as configured.
 */
final class JoinRetry implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.discovery.gossip");

  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

  /** Number of addresses from the last run that are tried at a time; one answer is enough. */
  private static final int CONCURRENT_REJOINS = 3;

  private final GossipSettings.Joins joins;
  private final JoinAddresses members;
  private final Consumer<String> fatal;
  private volatile @Nullable Thread thread;
  private int turn;

  /**
   * @param fatal called when it gives up
   */
  JoinRetry(GossipSettings.Joins joins, JoinAddresses members, Consumer<String> fatal) {
    this.joins = joins;
    this.members = members;
    this.fatal = fatal;
  }

  /**
   * @param before addresses of other members at the end of the last run
   */
  void start(List<String> before) {
    if (!before.isEmpty() || !joins.all().isEmpty()) {
      thread = Threads.start("gossip-join", () -> run(before));
    }
  }

  /**
   * Returns the configured addresses, and while no other member is alive also some of the last run.
   */
  private List<String> addresses(List<String> before) {
    List<String> addresses = new ArrayList<>(joins.all());
    if (members.isAlone()) {
      for (int i = 0; i < Math.min(CONCURRENT_REJOINS, before.size()); i++) {
        addresses.add(before.get(turn++ % before.size()));
      }
    }
    return addresses;
  }

  private void run(List<String> before) {
    long begun = System.nanoTime();
    Duration longest = joins.retryInterval();
    Duration pause = FIRST_PAUSE.compareTo(longest) < 0 ? FIRST_PAUSE : longest;
    try {
      for (List<String> now = addresses(before); !now.isEmpty(); now = addresses(before)) {
        String why = attempt(now);
        if (why.isEmpty()) {
          return;
        }
        if (isOver(Duration.ofNanos(System.nanoTime() - begun))) {
          fatal.accept("no address in retry_join answers, and retry_max is reached: " + why);
          return;
        }
        LOG.log(
            pause.equals(longest) ? System.Logger.Level.WARNING : System.Logger.Level.INFO,
            "no member joined yet, next attempt in %ds: %s".formatted(pause.toSeconds(), why));
        TimeUnit.MILLISECONDS.sleep(pause.toMillis());
        Duration twice = pause.multipliedBy(2);
        pause = twice.compareTo(longest) < 0 ? twice : longest;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns why no member was joined, or an empty text after a success. */
  private String attempt(List<String> addresses) throws InterruptedException {
    try {
      LOG.log(System.Logger.Level.INFO, "joined members=" + members.join(addresses));
      return "";
    } catch (GossipFailure e) {
      return String.valueOf(e.getMessage());
    }
  }

  private boolean isOver(Duration waited) {
    return joins.retryMax() > 0
        && !joins.retryJoin().isEmpty()
        && waited.compareTo(joins.retryInterval().multipliedBy(joins.retryMax())) >= 0;
  }

  @Override
  public void close() {
    Thread joining = thread;
    if (joining != null) {
      joining.interrupt();
    }
  }
}
