package io.discovery.backend;

import io.discovery.catalog.Topic;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A {@link Loop} that works only while this server leads. Each new term wakes it. Any thread. */
public final class LeaderTask implements Loop {
  /** The first entry of a log wakes no watch, because no topic has a lower index. */
  private static final Duration BEFORE_FIRST_ENTRY = Duration.ofMillis(200);

  /** The steps of a task. They run on its thread, and may block. */
  @FunctionalInterface
  public interface Work {
    /**
     * Makes a step as the leader, and returns the longest pause before the next one.
     *
     * @param published may lack entries of earlier terms; see {@link Leadership#confirmed}
     */
    Duration lead(PublishedState published);

    /** Makes a step while this server does not lead, for example to release resources. */
    default void follow() {}
  }

  private final Leadership leadership;
  private final CatalogAccess catalog;
  private final Work work;
  private final Loop loop;
  private final TopicWakeup terms;

  /**
   * Creates a task; {@link #wake} starts it.
   *
   * @param name of its thread
   */
  public LeaderTask(String name, CatalogAccess catalog, Leadership leadership, Work work) {
    this(name, catalog, leadership, Scheduler.SYSTEM, work);
  }

  /** Creates a task on another scheduler. */
  public LeaderTask(
      String name, CatalogAccess catalog, Leadership leadership, Scheduler scheduler, Work work) {
    this.catalog = catalog;
    this.leadership = leadership;
    this.work = work;
    loop = scheduler.loop(name, this::step);
    terms = new TopicWakeup(catalog, new Topic.Leader(), loop);
  }

  private Duration step() {
    terms.renew();
    PublishedState published = catalog.published();
    if (leadership.leads(published)) {
      return work.lead(published);
    }
    work.follow();
    return published.snapshot().index() <= 1 ? BEFORE_FIRST_ENTRY : UNTIL_WOKEN;
  }

  @Override
  public void wakeWithin(Duration delay) {
    loop.wakeWithin(delay);
  }

  @Override
  public void close() {
    loop.close();
  }

  @Override
  public CompletableFuture<@Nullable Void> ended() {
    return loop.ended();
  }
}
