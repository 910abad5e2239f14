package io.discovery.config.declarations;

import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.os.Failures;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.Threads;
import io.discovery.runtime.WarnOnChange;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Submits what a server's files declare whenever the catalog has another declaration of this
 * server: after a change of the files, and after a restore. Any thread; idle while nothing changes.
 */
public final class DeclarationSync {
  /** Time until a declaration that has to wait is tried again, ms; about one election. */
  private static final long RETRY_MILLIS = 1000;

  private final CatalogAccess catalog;
  private final Topic topic;
  private final String kind;
  private final Executors executors;
  private final WarnOnChange problem;

  /** Null until the files have been read: an empty declaration would remove everything. */
  private @Nullable Function<Snapshot, Declaration> files;

  private CatalogAccess.@Nullable Watch watch;
  private boolean caughtUp;
  private boolean closed;

  /** Whether a command or a retry is pending; its end compares again. */
  private boolean pending;

  /** The last command that was applied. Repeating it is useless until the topic changes. */
  private @Nullable Command applied;

  private long appliedAt;

  /**
   * What the files declare, compared with one state of the catalog.
   *
   * @param stored whether that state already contains it
   * @param onApplied runs after the catalog has accepted the command
   */
  public record Declaration(Command command, boolean stored, Runnable onApplied) {}

  /**
   * Where the work runs.
   *
   * @param soon runs a task at once, outside the catalog's thread
   * @param later runs a task after the delay of a retry
   */
  public record Executors(Executor soon, Executor later) {
    public static final Executors SHARED =
        new Executors(
            Threads.SHARED,
            task ->
                Scheduler.SYSTEM.after(
                    Duration.ofMillis(RETRY_MILLIS), () -> Threads.SHARED.execute(task)));
  }

  /**
   * Creates the component; it writes nothing before {@link #caughtUp} and {@link #use}.
   *
   * @param topic changes when a stored declaration changes
   * @param kind what is declared, in the plural, for the log
   */
  public DeclarationSync(
      CatalogAccess catalog, Topic topic, String kind, System.Logger log, Executors executors) {
    this.catalog = catalog;
    this.topic = topic;
    this.kind = kind;
    problem = new WarnOnChange(log);
    this.executors = executors;
  }

  /** Whether a file, or the directory that contains it, is among the broken paths. */
  public static boolean isBroken(String file, Set<String> brokenPaths) {
    return brokenPaths.contains(file)
        || brokenPaths.contains(String.valueOf(Path.of(file).getParent()));
  }

  /** Sets what the files declare; does not block. */
  public synchronized void use(Function<Snapshot, Declaration> declared) {
    files = declared;
    compare();
  }

  /** Reports that the catalog of this agent is current. */
  public synchronized void caughtUp() {
    caughtUp = true;
    compare();
  }

  private synchronized void compare() {
    Function<Snapshot, Declaration> declared = files;
    if (closed || pending || !caughtUp || declared == null) {
      return;
    }
    Snapshot state = catalog.published().snapshot();
    cancelWatch();
    watch =
        catalog.watch(topic, state.indexOf(topic), () -> executors.soon().execute(this::compare));
    Declaration declaration = declared.apply(state);
    Command command = declaration.command();
    if (declaration.stored()) {
      problem.clear();
    } else if (!command.equals(applied) || state.indexOf(topic) > appliedAt) {
      pending = true;
      var _ =
          catalog
              .submit(command)
              .whenCompleteAsync(
                  (result, failure) -> completed(declaration, result, failure), executors.soon());
    }
  }

  private synchronized void completed(
      Declaration declaration,
      CatalogAccess.@Nullable Applied result,
      @Nullable Throwable failure) {
    if (result == null) {
      String why = failure == null ? "the write returned no result" : Failures.reason(failure);
      retry(why + "; this server retries automatically");
      return;
    }
    applied = declaration.command();
    appliedAt = result.index();
    if (result.result() instanceof Command.Result.Refused refused) {
      warn("the cluster refused the " + kind + " in this server's files: " + refused.why());
    } else {
      declaration.onApplied().run();
    }
    resume();
  }

  private void retry(String why) {
    warn("cannot yet apply the " + kind + " in this server's files: " + why);
    pending = true;
    executors.later().execute(this::resume);
  }

  private synchronized void resume() {
    pending = false;
    compare();
  }

  private void warn(String line) {
    if (!closed) {
      problem.warn(line);
    }
  }

  private void cancelWatch() {
    if (watch != null) {
      watch.cancel();
    }
  }

  public synchronized void close() {
    closed = true;
    cancelWatch();
  }
}
