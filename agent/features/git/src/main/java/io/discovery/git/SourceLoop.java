package io.discovery.git;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.LeaderTask;
import io.discovery.backend.Leadership;
import io.discovery.backend.PublishedState;
import io.discovery.git.part.GitSource;
import io.discovery.git.part.GitState;
import io.discovery.os.FileFailure;
import io.discovery.os.TemporaryDirectory;
import io.discovery.runtime.Threads;
import io.discovery.runtime.WarnOnChange;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The thread of one source, with its clone. Each source has its own, so that a repository that does
 * not answer holds up no other. It works only while this server leads. Methods may be called from
 * any thread and return at once; their results fail with {@link CommandFailure}.
 */
final class SourceLoop implements LeaderTask.Work {
  private static final System.Logger LOG = System.getLogger("io.discovery.git");

  /** Time between two looks at the published state. */
  private static final Duration TICK = Duration.ofMillis(500);

  /** Most requests that wait. All requests for a plain synchronisation count as one. */
  private static final int MAX_REQUESTS = 16;

  private interface Task<T> {
    T run(PublishedState leading) throws SyncFailure;
  }

  private interface CloneTask<T> {
    T run(GitRepository clone) throws IOException, SyncFailure;
  }

  private record Request<T>(Task<T> task, CompletableFuture<T> result) {}

  private final GitSettings settings;
  private final CatalogAccess catalog;
  private final Leadership leadership;
  private final GitRepository.Opener opener;
  private final Path directory;
  private final Synchronizer synchronizer;
  private final PollSchedule schedule;
  private final BlockingQueue<Request<?>> requests = new ArrayBlockingQueue<>(MAX_REQUESTS);
  private final AtomicReference<@Nullable CompletableFuture<Boolean>> nextSync =
      new AtomicReference<>();
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private final LeaderTask loop;
  private volatile CompletableFuture<?> predecessor = new CompletableFuture<>();
  private volatile long syncedAtMillis;
  private @Nullable GitRepository clone;
  private final WarnOnChange problem = new WarnOnChange(LOG);

  /**
   * @param directory of the clone
   */
  SourceLoop(
      GitSettings settings,
      CatalogAccess catalog,
      Leadership leadership,
      GitRepository.Opener opener,
      Path directory) {
    this.settings = settings;
    this.catalog = catalog;
    this.leadership = leadership;
    this.opener = opener;
    this.directory = directory;
    synchronizer = new Synchronizer(settings, catalog);
    schedule = new PollSchedule(settings);
    loop = new LeaderTask("git-" + settings.name(), catalog, leadership, this);
  }

  GitSettings settings() {
    return settings;
  }

  /** When this server last found the newest commit in effect, ms since the epoch; 0: never. */
  long syncedAtMillis() {
    return syncedAtMillis;
  }

  /** Starts the thread once the previous user of the directory has ended. */
  void startAfter(CompletableFuture<?> previous) {
    predecessor = previous;
    var _ = previous.thenRun(loop::wake);
  }

  /** Completes when the thread has ended, which may have to wait for a fetch. */
  CompletableFuture<?> stop(boolean removeClone) {
    loop.close();
    var _ =
        CompletableFuture.allOf(predecessor, loop.ended())
            .thenRunAsync(() -> end(removeClone), Threads.perTask("git-" + settings.name()));
    return ended;
  }

  private void end(boolean removeClone) {
    try {
      closeClone(removeClone);
    } finally {
      ended.complete(true);
      rejectRequests();
    }
  }

  /** Completes after a synchronisation that began after this call, with whether it succeeded. */
  synchronized CompletableFuture<Boolean> sync() {
    CompletableFuture<Boolean> waiting = nextSync.get();
    if (waiting != null && !waiting.isDone()) {
      return waiting;
    }
    CompletableFuture<Boolean> next = new CompletableFuture<>();
    nextSync.set(next);
    return request(
        leading -> {
          nextSync.set(null);
          return sync(leading, "");
        },
        next);
  }

  /** Like {@link #sync()}, with consent to the commit whose id begins with these digits. */
  CompletableFuture<Boolean> accept(String commit) {
    return request(leading -> sync(leading, commit), new CompletableFuture<>());
  }

  CompletableFuture<CommitPlan> preview() {
    return request(_ -> withClone(synchronizer::preview), new CompletableFuture<>());
  }

  CompletableFuture<KeyHistory> history(String key, int limit) {
    return request(
        _ -> withClone(repository -> history(repository, key, limit)), new CompletableFuture<>());
  }

  private KeyHistory history(GitRepository repository, String key, int limit)
      throws IOException, SyncFailure {
    String commit = source().revision().commit();
    if (commit.isEmpty() || repository.commit(commit) == null) {
      throw new SyncFailure(
          SyncFailure.Kind.CLONE,
          "the key's history is not available: no commit has been applied yet, or the leader has"
              + " not fetched the applied commit; \"discovery git status\" shows why");
    }
    return KeyHistory.of(repository, settings.mapping(), commit, key, limit);
  }

  private <T> CompletableFuture<T> request(Task<T> task, CompletableFuture<T> result) {
    if (!requests.offer(new Request<>(task, result))) {
      result.completeExceptionally(
          new CommandFailure(
              CommandFailure.Kind.BUSY, "the Git source " + settings.name() + " is busy"));
    }
    if (ended.isDone()) {
      rejectRequests();
    } else if (predecessor.isDone()) {
      loop.wake();
    }
    return result;
  }

  @Override
  public Duration lead(PublishedState published) {
    if (published.snapshot().featureLevel() > 0) {
      tick(published);
    }
    Request<?> request = requests.poll();
    if (request == null) {
      return TICK;
    }
    answer(request);
    return Duration.ZERO;
  }

  @Override
  public void follow() {
    syncedAtMillis = 0;
    closeClone(false);
    for (Request<?> each = requests.poll(); each != null; each = requests.poll()) {
      answer(each);
    }
  }

  private void rejectRequests() {
    for (Request<?> each = requests.poll(); each != null; each = requests.poll()) {
      each.result()
          .completeExceptionally(
              new CommandFailure(
                  CommandFailure.Kind.BUSY,
                  "the Git source was reconfigured or stopped while the request was waiting"));
    }
  }

  private void tick(PublishedState published) {
    try {
      if (schedule.isPollDue(System.nanoTime(), published.term(), source())) {
        boolean _ = sync(confirmed(), "");
      }
      GitSource source = source();
      if (schedule.takeEdits(System.nanoTime(), source.edited())) {
        synchronizer.handleEdits(source);
      }
      problem.clear();
    } catch (RuntimeException e) {
      warn(e);
    }
  }

  /** Elections are normal, and a lasting failure must not fill the log. */
  private void warn(RuntimeException failure) {
    String why = String.valueOf(failure.getMessage());
    boolean election =
        failure instanceof CommandFailure f && f.kind() == CommandFailure.Kind.NO_LEADER;
    if (problem.changesTo(why) && !election) {
      LOG.log(
          Level.WARNING,
          "the synchronisation of Git source %s failed and will be retried: %s"
              .formatted(settings.name(), why));
    }
  }

  private <T> void answer(Request<T> request) {
    try {
      request.result().complete(request.task().run(confirmed()));
    } catch (SyncFailure e) {
      request
          .result()
          .completeExceptionally(
              new CommandFailure(CommandFailure.Kind.REFUSED, String.valueOf(e.getMessage())));
    } catch (RuntimeException e) {
      request.result().completeExceptionally(e);
    }
  }

  /** The state of this server as the leader, with all entries of earlier terms applied. */
  private PublishedState confirmed() {
    PublishedState before = catalog.published();
    var _ = CommandFailure.await(leadership.confirmed(before));
    PublishedState now = catalog.published();
    if (now.term() != before.term()) {
      throw new CommandFailure(CommandFailure.Kind.NO_LEADER, "No cluster leader");
    }
    return now;
  }

  private boolean sync(PublishedState leading, String accepted) {
    boolean succeeded = false;
    try {
      succeeded =
          withClone(repository ->
              synchronizer.sync(repository, leading.snapshot().termStart(), accepted));
      syncedAtMillis = succeeded ? System.currentTimeMillis() : syncedAtMillis;
    } catch (SyncFailure e) {
      synchronizer.report(e.asProblem(""));
    } finally {
      double random = ThreadLocalRandom.current().nextDouble();
      schedule.polled(System.nanoTime(), leading.term(), source(), succeeded, random);
    }
    return succeeded;
  }

  /** Runs the task. If the clone is damaged, as by a power loss, it is made anew for one retry. */
  private <T> T withClone(CloneTask<T> task) throws SyncFailure {
    for (boolean last = false; ; last = true) {
      try {
        if (clone == null) {
          clone = opener.open(directory, settings.remote());
        }
        return task.run(clone);
      } catch (CommandFailure e) {
        throw e;
      } catch (IOException | RuntimeException | LinkageError e) {
        LOG.log(Level.DEBUG, "git clone is removed name=" + settings.name(), e);
        closeClone(true);
        if (last) {
          throw new SyncFailure(
              SyncFailure.Kind.CLONE,
              ("the leader cannot use its clone %s (%s); check the leader's disk, and"
                      + " check the repository with \"git fsck\"")
                  .formatted(directory, e instanceof IOException io ? FileFailure.why(io) : e));
        }
      }
    }
  }

  private void closeClone(boolean remove) {
    if (clone != null) {
      clone.close();
      clone = null;
    }
    try {
      if (remove && Files.exists(directory)) {
        TemporaryDirectory.remove(directory);
      }
    } catch (IOException e) {
      LOG.log(
          Level.WARNING, "cannot remove the local clone of a Git source: " + FileFailure.why(e));
    }
  }

  private GitSource source() {
    return GitState.in(catalog.published().snapshot()).source(settings.name());
  }
}
