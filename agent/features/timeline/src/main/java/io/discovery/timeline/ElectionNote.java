package io.discovery.timeline;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.LeaderTask;
import io.discovery.backend.Leadership;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.Command;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import java.time.Duration;

/**
 * Has each new leader write its name into the log. The entry that begins a term has neither name
 * nor time, so a server that replays it could not tell who was elected, or when.
 */
final class ElectionNote implements LeaderTask.Work {
  /** A later note would give the election a wrong time. */
  private static final Duration LATEST = Duration.ofSeconds(10);

  private static final Duration RETRY = Duration.ofMillis(200);

  private final Scheduler scheduler;
  private final CatalogAccess catalog;
  private final Leadership leadership;
  private final String node;
  private long term = -1;
  private long deadline;

  ElectionNote(Scheduler scheduler, CatalogAccess catalog, Leadership leadership, String node) {
    this.scheduler = scheduler;
    this.catalog = catalog;
    this.leadership = leadership;
    this.node = node;
  }

  @Override
  public Duration lead(PublishedState published) {
    if (published.term() != term) {
      term = published.term();
      deadline = scheduler.nanos() + LATEST.toNanos();
    }
    if (scheduler.nanos() >= deadline) {
      return Loop.UNTIL_WOKEN;
    }
    try {
      var _ = CommandFailure.await(leadership.confirmed(published));
    } catch (CommandFailure _) {
      return RETRY;
    }
    PublishedState own = catalog.published();
    if (own.term() != term) {
      return RETRY;
    }
    deadline = 0;
    var _ =
        catalog.submit(new Command.Note(Command.Note.ELECTED, node, own.snapshot().termStart()));
    return Loop.UNTIL_WOKEN;
  }
}
