package io.discovery.cli.kv;

import io.discovery.api.http.PercentEncoding;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.Arguments;
import io.discovery.command.Handler;
import io.discovery.command.Response;
import io.discovery.runtime.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lock}: runs a command while it holds a lock of the cluster. */
@Command(
    name = "lock",
    description = {
      "Runs a command while holding a cluster-wide lock.",
      "The command runs on one machine at a time; -n allows more than one.",
      "If the lock is lost or this process is killed, the command gets SIGTERM, and SIGKILL 5 s"
          + " later."
    })
public final class LockCommand extends ApiVerb {
  private static final int CHILD_FAILED = 2;

  @Mixin private Handler handler;

  @Parameters(
      index = "0",
      paramLabel = "PREFIX",
      description = "Name of the lock: a prefix in the KV store.")
  private String prefix;

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "COMMAND",
      description = "Command to run while the lock is held.")
  private List<String> command = new ArrayList<>();

  @Option(
      names = "-n",
      paramLabel = "<number>",
      description =
          "How many commands may hold the lock at the same time; default 1. All of them must use"
              + " the same -n.")
  private int limit = 1;

  @Option(
      names = {"-timeout", "-try"},
      paramLabel = "<duration>",
      description = "How long to wait for the lock; unlimited by default.")
  private @Nullable Duration timeout;

  @Option(
      names = "-monitor-retry",
      paramLabel = "<n>",
      description =
          "Number of retries when the state of the lock cannot be read; unlimited by default. The"
              + " lock counts as lost if all retries fail, or if its session cannot be renewed for"
              + " 35 seconds.")
  private int monitorRetries = Integer.MAX_VALUE;

  @Option(names = "-name", description = "Name of the lock's session.")
  private String name = "";

  @Option(
      names = "-child-exit-code",
      description =
          "Exits with 2 if COMMAND fails. Without this option, the exit status is 0 even if COMMAND"
              + " fails.")
  private boolean childExitCode;

  @Option(names = "-pass-stdin", description = "Passes standard input on to the command.")
  private boolean passStdin;

  @Option(names = "-verbose", description = "Prints each step.")
  private boolean verbose;

  @Override
  protected void run() throws InterruptedException {
    if (limit < 1) {
      throw usageError("-n=" + limit + ": must be at least 1");
    }
    String path = Arguments.key(prefix).replaceAll("/+$", "");
    String sessionName =
        name.isEmpty() ? "discovery lock for '%s' at '%s'".formatted(summary(), path) : name;
    // Before the session, so that a refusal names all that this lock needs.
    Response holder = client().send("GET", "/v1/kv/" + PercentEncoding.encodePath(path) + "/.lock");
    if (holder.status() == 403) {
      throw new ApiException(holder.refusal());
    }
    Lock lock =
        limit == 1
            ? new ExclusiveLock(client(), path, sessionName)
            : new Semaphore(client(), path, sessionName, limit);
    lock.limitMonitorRetries(monitorRetries);
    LockedProcess run = new LockedProcess(lock, err());
    // On SIGTERM the lock is released, so that others need not wait for the session to expire.
    Threads.atExit(run::end);
    try {
      printStep("Attempting lock acquisition");
      if (!lock.await(timeout)) {
        throw new ApiException(
            "The lock at " + path + " did not become free in time; raise -timeout to wait longer");
      }
      printStep("Starting handler");
      int status = run.run(handler.of(command), passStdin);
      if (run.isLost()) {
        setExitStatus(FAILED);
        return;
      }
      printStep("Child terminated, releasing lock");
      if (status != 0) {
        err().println("Error running handler: exit status " + status);
        setExitStatus(childExitCode ? CHILD_FAILED : 0);
      }

    } finally {
      run.end();
    }
  }

  /** A script may be too long for the name of a session, and have line breaks. */
  private String summary() {
    return String.join(" ", command)
        .replaceAll("[\\p{Cc}\\p{Cf}]+", " ")
        .replaceFirst("(?s)^(.{100}).+", "$1...");
  }

  private void printStep(String step) {
    if (verbose) {
      println(step);
    }
  }
}
