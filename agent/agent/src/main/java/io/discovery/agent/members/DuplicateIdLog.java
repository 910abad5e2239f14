package io.discovery.agent.members;

import io.discovery.gossip.Member;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import java.time.Duration;
import java.util.List;

/** Logs what {@link DuplicateIds} finds. Any thread; idle while the members do not change. */
public final class DuplicateIdLog {
  private static final System.Logger LOG = System.getLogger("io.discovery.members");

  /** Changes of the members are collected for this time, because a step reads all of them. */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final Scheduler scheduler;
  private final DuplicateIds duplicates;
  private final Loop loop;
  private volatile List<Member> members = List.of();

  /**
   * @param server a server reports all members, a client agent only its own id
   */
  public DuplicateIdLog(Scheduler scheduler, String ownId, boolean server) {
    this.scheduler = scheduler;
    loop = scheduler.loop("duplicate-ids", this::step);
    duplicates = new DuplicateIds(ownId, server);
  }

  /** Sets the members; does not block. */
  public void found(List<Member> now) {
    members = now;
    if (now.size() > 1) {
      loop.wakeWithin(PAUSE);
    }
  }

  private Duration step() {
    DuplicateIds.Output output = duplicates.step(scheduler.nanos(), members);
    output.warnings().forEach(each -> LOG.log(System.Logger.Level.WARNING, each));
    return scheduler.until(output.wakeAt());
  }
}
