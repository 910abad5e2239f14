package io.discovery.rolling;

import io.discovery.document.LogText;
import io.discovery.runtime.Stages;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;

/**
 * One drain, from the moment the servers show it until all templates have dropped its instances and
 * reloaded their consumers. Times are monotonic, ns. Belongs to the {@link TurnLoop}.
 */
final class TemplateWait {
  /** A stuck or silent balancer must not stop a rollout. */
  static final Duration LONGEST = Duration.ofMinutes(1);

  static final Duration POLL = Duration.ofMillis(250);

  /** Questions in one round; every machine may have a template for the service. */
  private static final int BATCH = 128;

  private static final System.Logger LOG = System.getLogger("io.discovery.rolling");

  /** A node with templates. */
  record Balancer(String datacenter, String node) {
    @Override
    public String toString() {
      return node + " in " + datacenter;
    }
  }

  /** Requests about some instances of this machine. */
  interface Questions {
    /** The living nodes whose templates follow their services. */
    CompletableFuture<List<Balancer>> nodes(List<String> ids);

    /** The files of a node whose consumers may still use one of them. */
    CompletableFuture<List<String>> files(Balancer node, List<String> ids);
  }

  private final Questions questions;
  private final List<String> ids;
  private final Runnable wake;
  private final long end;

  /** What each node has answered last, until that is no file. Written by any thread. */
  private final Map<Balancer, String> open =
      new ConcurrentSkipListMap<>(Comparator.comparing(Balancer::toString));

  private volatile boolean listed;
  private CompletableFuture<?> round = CompletableFuture.completedFuture(null);
  private long nextRound;
  private boolean over;

  /**
   * @param wake called when the answers of a round have arrived
   */
  TemplateWait(Questions questions, List<String> ids, Runnable wake, long now) {
    this.questions = questions;
    this.ids = ids;
    this.wake = wake;
    end = now + LONGEST.toNanos();
    nextRound = now;
  }

  /** Asks what is due; returns whether the wait is over. */
  boolean advance(long now) {
    over |= listed && open.isEmpty();
    if (!over && now >= end) {
      over = true;
      String why =
          listed
              ? open.entrySet().stream()
                  .limit(3)
                  .map(each -> each.getKey() + " " + each.getValue())
                  .collect(Collectors.joining("; "))
              : "the servers of a datacenter have not reported which machines have templates";
      LOG.log(
          System.Logger.Level.WARNING,
          "the turn no longer waits, although rendered files may still list the drained"
              + " instance: "
              + LogText.value(why));
    }
    if (!over && round.isDone() && now >= nextRound) {
      nextRound = now + POLL.toNanos();
      round = listed ? Stages.all(open.keySet().stream().limit(BATCH).map(this::ask)) : list();
      var _ = round.whenComplete((_, _) -> wake.run());
    }
    return over;
  }

  private CompletableFuture<?> list() {
    return questions
        .nodes(ids)
        .thenAccept(nodes -> {
          nodes.forEach(node -> open.put(node, "does not answer"));
          listed = true;
        });
  }

  private CompletableFuture<?> ask(Balancer node) {
    return questions
        .files(node, ids)
        .thenAccept(files ->
            open.compute(
                node,
                (_, _) ->
                    files.isEmpty() ? null : "still lists the instance in " + files.getFirst()));
  }
}
