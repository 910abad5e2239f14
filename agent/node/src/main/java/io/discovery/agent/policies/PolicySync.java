package io.discovery.agent.policies;

import io.discovery.agent.catalog.CatalogAccess;
import io.discovery.agent.config.PolicyFiles;
import io.discovery.catalog.AclPolicy;
import io.discovery.catalog.Command;
import io.discovery.catalog.FeatureLevel;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Declares the policies of a server's files whenever the catalog has another declaration of this
 * server: after a change of the files, and after a restore. Any thread; idle while nothing changes.
 */
public final class PolicySync implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.discovery.policies");

  /** Time until a declaration that has to wait is tried again, ms; about one election. */
  private static final long RETRY_MILLIS = 1000;

  private final CatalogAccess catalog;
  private final String node;
  private final boolean server;
  private final Executor soon;
  private final Executor later;

  /** Null until the files have been read: an empty declaration would remove all policies. */
  private PolicyFiles.@Nullable Declared files;

  private CatalogAccess.@Nullable Watch watch;
  private boolean caughtUp;
  private boolean closed;

  /** Whether a command or a retry is pending; its end compares again. */
  private boolean pending;

  /**
   * The last command that was applied, and its index. Repeating it is useless until ACLs change.
   */
  private @Nullable Command applied;

  private long appliedAt;
  private String lastWarning = "";

  /**
   * Creates the component; it writes nothing before {@link #caughtUp} and {@link #use}.
   *
   * @param server false on a client agent, which only logs that it ignores policies
   */
  public PolicySync(CatalogAccess catalog, String node, boolean server) {
    this(
        catalog,
        node,
        server,
        ForkJoinPool.commonPool(),
        CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS));
  }

  PolicySync(CatalogAccess catalog, String node, boolean server, Executor soon, Executor later) {
    this.catalog = catalog;
    this.node = node;
    this.server = server;
    this.soon = soon;
    this.later = later;
  }

  /** Sets what the files declare; does not block. */
  public synchronized void use(PolicyFiles.Declared declared) {
    if (server) {
      files = declared;
      compare();
    } else if (!declared.policies().isEmpty() && lastWarning.isEmpty()) {
      warn(
          "policies ignored file="
              + declared.policies().getFirst().file()
              + " why=only servers read policies; put the file on the servers");
    }
  }

  /** Reports that the catalog of this agent is current. */
  public synchronized void caughtUp() {
    caughtUp = true;
    compare();
  }

  private synchronized void compare() {
    PolicyFiles.Declared declared = files;
    if (closed || pending || !caughtUp || declared == null) {
      return;
    }
    Snapshot snapshot = catalog.published().snapshot();
    Topic acls = new Topic.Acls();
    cancelWatch();
    watch = catalog.watch(acls, snapshot.indexOf(acls), () -> soon.execute(this::compare));
    List<AclPolicy> before = snapshot.acl().declaredBy(node);
    Command.DeclarePolicies command =
        new Command.DeclarePolicies(node, declared.policies(), brokenFiles(before, declared));
    if (snapshot.acl().isDeclared(command)) {
      lastWarning = "";
    } else if (snapshot.featureLevel() < FeatureLevel.since(command)) {
      retry("not all servers are known to support policies; upgrade those with an older version");
    } else if (!command.equals(applied) || snapshot.indexOf(acls) > appliedAt) {
      pending = true;
      var _ =
          catalog
              .submit(command)
              .whenCompleteAsync(
                  (result, failure) -> completed(before, command, result, failure), soon);
    }
  }

  /** The files of the previous declaration that are broken, or whose directory cannot be listed. */
  private static List<String> brokenFiles(List<AclPolicy> before, PolicyFiles.Declared declared) {
    Set<String> broken = declared.brokenPaths();
    return before.stream()
        .map(AclPolicy::file)
        .filter(
            file ->
                broken.contains(file) || broken.contains(String.valueOf(Path.of(file).getParent())))
        .distinct()
        .sorted()
        .toList();
  }

  private synchronized void completed(
      List<AclPolicy> before,
      Command.DeclarePolicies command,
      CatalogAccess.@Nullable Applied result,
      @Nullable Throwable failure) {
    if (result == null) {
      Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
      retry((cause == null ? "no result" : cause.getMessage()) + "; the server tries again");
      return;
    }
    applied = command;
    appliedAt = result.index();
    if (result.result() instanceof Command.Result.Refused refused) {
      warn("policies refused why=" + refused.why());
    } else {
      logChanges(before, command);
    }
    resume();
  }

  private static void logChanges(List<AclPolicy> before, Command.DeclarePolicies command) {
    Set<AclPolicy> unchanged = new HashSet<>(before);
    Set<String> ids = new HashSet<>();
    for (AclPolicy policy : command.policies()) {
      ids.add(policy.id());
      if (!unchanged.contains(policy)) {
        LOG.log(Level.INFO, "policy in force name=" + policy.name() + " file=" + policy.file());
      }
    }
    for (AclPolicy policy : before) {
      if (!ids.contains(policy.id()) && !command.brokenFiles().contains(policy.file())) {
        LOG.log(Level.INFO, "policy removed name=" + policy.name() + " file=" + policy.file());
      }
    }
  }

  private void retry(String why) {
    warn("change of policies delayed why=" + why);
    pending = true;
    later.execute(this::resume);
  }

  private synchronized void resume() {
    pending = false;
    compare();
  }

  private void warn(String line) {
    if (!closed && !line.equals(lastWarning)) {
      lastWarning = line;
      LOG.log(Level.WARNING, line);
    }
  }

  private void cancelWatch() {
    if (watch != null) {
      watch.cancel();
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    cancelWatch();
  }
}
