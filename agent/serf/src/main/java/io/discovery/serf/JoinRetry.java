package io.discovery.serf;

import io.discovery.gossip.Member;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.Threads;
import io.discovery.runtime.retry.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Joins other members after the start, on a thread of its own that ends after the first success.
 * The first attempts follow each other soon, because members that start together do not find each
 * other at once. Later the pauses are as long as configured.
 *
 * <p>It begins again whenever no other server is among the members. Gossip itself retries only the
 * addresses of failed members, but rebuilt servers may have other ones.
 */
final class JoinRetry implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.discovery.gossip");

  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

  /** Number of addresses from the last run that are tried at a time; one answer is enough. */
  private static final int CONCURRENT_REJOINS = 3;

  /** Servers that merely restart are back within this time, and their return costs no joins. */
  private static final Duration BEFORE_REJOIN = Duration.ofSeconds(10);

  private final Scheduler scheduler;
  private final GossipSettings.Joins joins;
  private final JoinAddresses members;
  private final Consumer<String> fatal;
  private volatile @Nullable Thread thread;
  private int turn;
  private final Loop rejoin;
  private volatile boolean joined;
  private volatile boolean withoutServers;

  /**
   * @param fatal called when it gives up
   */
  JoinRetry(
      Scheduler scheduler,
      GossipSettings.Joins joins,
      JoinAddresses members,
      Consumer<String> fatal) {
    this.scheduler = scheduler;
    rejoin = scheduler.loop("gossip-join", this::rejoin);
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
    long begun = scheduler.nanos();
    Duration longest = joins.retryInterval();
    Backoff pauses = new Backoff(FIRST_PAUSE, longest);
    try {
      for (List<String> now = addresses(before); !now.isEmpty(); now = addresses(before)) {
        String why = attempt(now);
        if (why.isEmpty()) {
          joined = true;
          scheduleRejoin();
          return;
        }
        if (isOver(Duration.ofNanos(scheduler.nanos() - begun))) {
          fatal.accept(
              "no address in retry_join could be joined, and retry_max is reached: " + why);
          return;
        }
        Duration pause = pauses.next();
        LOG.log(
            pause.equals(longest) ? System.Logger.Level.WARNING : System.Logger.Level.INFO,
            "this agent has not joined any member yet (next attempt in %ds): %s"
                .formatted(pause.toSeconds(), why));
        TimeUnit.MILLISECONDS.sleep(pause.toMillis());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Takes all members after a change. Does not block. */
  void changed(List<Member> all, String self) {
    List<Member> alive = all.stream().filter(each -> each.status() == Member.Status.ALIVE).toList();
    withoutServers =
        alive.stream().anyMatch(each -> each.name().equals(self))
            && alive.stream().noneMatch(each -> Tags.isServer(each) && !each.name().equals(self));
    scheduleRejoin();
  }

  private void scheduleRejoin() {
    if (joined && withoutServers && !joins.all().isEmpty()) {
      rejoin.wakeWithin(spread(Collections.min(List.of(BEFORE_REJOIN, joins.retryInterval()))));
    }
  }

  /** All agents lose their servers at the same moment. */
  private Duration spread(Duration pause) {
    return pause.plusMillis(scheduler.random().nextLong(1 + pause.toMillis() / 2));
  }

  private Duration rejoin() {
    if (!withoutServers) {
      return Loop.UNTIL_WOKEN;
    }
    try {
      int _ = members.join(joins.all());
    } catch (GossipFailure e) {
      LOG.log(System.Logger.Level.DEBUG, "no server joined: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return spread(joins.retryInterval());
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
    rejoin.close();
    Thread joining = thread;
    if (joining != null) {
      joining.interrupt();
    }
  }
}
