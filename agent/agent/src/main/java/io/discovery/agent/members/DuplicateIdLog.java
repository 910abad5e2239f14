package io.discovery.agent.members;

import io.discovery.gossip.Member;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Logs what {@link DuplicateIds} finds. Any thread; idle while the members do not change. */
public final class DuplicateIdLog {
  private static final System.Logger LOG = System.getLogger("io.discovery.members");

  /** Changes of the members are collected for this time, because a step reads all of them, ns. */
  private static final long PAUSE_NANOS = 1_000_000_000L;

  private final DuplicateIds duplicates;
  private final long start = System.nanoTime();
  private List<Member> members = List.of();
  private long due = DuplicateIds.NEVER;

  /**
   * @param server a server reports all members, a client agent only its own id
   */
  public DuplicateIdLog(String ownId, boolean server) {
    duplicates = new DuplicateIds(ownId, server);
  }

  /** Sets the members; does not block. */
  public synchronized void found(List<Member> now) {
    members = now;
    if (now.size() > 1) {
      stepAt(now() + PAUSE_NANOS);
    }
  }

  private long now() {
    return System.nanoTime() - start;
  }

  private void stepAt(long time) {
    if (time < due) {
      due = time;
      CompletableFuture.delayedExecutor(time - now(), TimeUnit.NANOSECONDS, Runnable::run)
          .execute(() -> step(time));
    }
  }

  private synchronized void step(long scheduled) {
    if (scheduled == due) {
      due = DuplicateIds.NEVER;
      DuplicateIds.Output output = duplicates.step(now(), members);
      output.warnings().forEach(each -> LOG.log(System.Logger.Level.WARNING, each));
      stepAt(output.wakeAt());
    }
  }
}
