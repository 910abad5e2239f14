package io.discovery.server;

import io.discovery.document.shell.ShellWords;
import io.discovery.os.FileFailure;
import io.discovery.raft.bootstrap.Bootstrap;
import io.discovery.raft.bootstrap.BootstrapState;
import io.discovery.raft.bootstrap.FormedCluster;
import io.discovery.raft.bootstrap.Input;
import io.discovery.raft.bootstrap.JoinableCluster;
import io.discovery.raft.bootstrap.Output;
import io.discovery.raft.bootstrap.PeerQuery;
import io.discovery.raft.bootstrap.PeerStatus;
import io.discovery.raft.bootstrap.Settings;
import io.discovery.raft.log.BootstrapFile;
import io.discovery.raft.log.DataDirectory;
import io.discovery.raft.log.Disk;
import io.discovery.rpc.Call;
import io.discovery.rpc.PeerConnections;
import io.discovery.rpc.Reply;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.StorageFull;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the bootstrap of a cluster on a thread of its own, because the bootstrap writes files. */
final class BootstrapLoop {
  private static final System.Logger LOG = System.getLogger("io.discovery.cluster");

  /**
   * Maximum number of waiting queries and answers. More would be outdated before they are
   * processed.
   */
  private static final int MAX_WAITING = 1_000;

  private static final int CALL_MILLIS = 3_000;

  /** One failed call does not show that a server is gone: a connection may just be replaced. */
  private static final int STATUS_ATTEMPTS = 3;

  private static final long STATUS_PAUSE_MILLIS = 300;

  /** A step that takes longer waits for a disk that does not answer. */
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  /** Receives the results. Called on the bootstrap thread. */
  interface Events {
    /** The server has a cluster, and this is durable. */
    void formed(FormedCluster formed) throws IOException;

    /** An existing cluster may accept this server. Called repeatedly. */
    void joinable(JoinableCluster joinable);

    /**
     * Describes for operators that the server's cluster was recovered without it, so that the
     * process must stop.
     */
    String replacedBy(UUID successor);
  }

  private final Disk disk;
  private final Bootstrap bootstrap;
  private final PeerConnections connections;
  private final Events events;
  private final Consumer<String> fatal;
  private final long start = System.nanoTime();
  private final Queue<Task> tasks = new LinkedBlockingQueue<>(MAX_WAITING);
  private final Loop loop = Scheduler.SYSTEM.loop("bootstrap", this::run);
  private volatile boolean closed;
  private long wakeAt = Output.NEVER;

  private boolean failed;

  BootstrapLoop(
      Disk disk,
      BootstrapState found,
      Settings settings,
      PeerConnections connections,
      Events events,
      Consumer<String> fatal) {
    this.disk = disk;
    this.connections = connections;
    this.events = events;
    this.fatal = fatal;
    bootstrap = new Bootstrap(settings, found);
  }

  /** Reads the bootstrap state of this server from its data directory. Blocks. */
  static BootstrapState readState(DataDirectory directory) throws IOException {
    try {
      if (directory.disk().names().contains("peers.json")) {
        LOG.log(
            System.Logger.Level.WARNING,
            "raft/peers.json is ignored; to recover after the loss of most servers, stop this agent"
                + " and run: "
                + ShellWords.of("discovery", "operator", "recover", directory.path().toString()));
      }
      return BootstrapFile.open(directory.disk(), UUID.randomUUID());
    } catch (IOException e) {
      throw new IOException("data directory " + directory.path() + ": " + FileFailure.why(e), e);
    }
  }

  /**
   * Makes the first step on the calling thread. After it, a server that needs no other servers has
   * its cluster.
   *
   * @throws IOException if something cannot be stored, or the log cannot be opened
   */
  synchronized void begin() throws IOException {
    step(new Input.TimePassed());
    loop.wakeWithin(pause());
  }

  /**
   * Answers the query of another server. The result is cancelled if too many queries are waiting.
   */
  CompletionStage<PeerStatus> answer(PeerStatus peerStatus) {
    CompletableFuture<PeerStatus> reply = new CompletableFuture<>();
    boolean taken =
        post(() -> {
          PeerStatus status = step(new Input.Queried(peerStatus));
          if (status == null) {
            reply.cancel(false);
          } else {
            reply.complete(status);
          }
        });
    if (!taken) {
      reply.cancel(false);
    }
    return reply;
  }

  /** Asks the server at an address for its status; empty if none answers in time. */
  CompletionStage<Optional<PeerStatus>> statusAt(String address) {
    CompletableFuture<byte[]> own = new CompletableFuture<>();
    if (!post(() -> own.complete(bootstrap.ownStatus().encode()))) {
      return CompletableFuture.failedStage(new RejectedExecutionException("the server is busy"));
    }
    return own.thenCompose(body ->
            call(
                address,
                new Call(Call.Method.BOOTSTRAP_STATUS, "", CALL_MILLIS, body),
                STATUS_ATTEMPTS))
        .orTimeout(CALL_MILLIS, TimeUnit.MILLISECONDS)
        .thenApply(reply ->
            reply.isDone()
                ? Optional.of(PeerStatus.decode(reply.body()))
                : Optional.<PeerStatus>empty())
        .exceptionally(_ -> Optional.empty());
  }

  private CompletionStage<Reply> call(String address, Call call, int attempts) {
    CompletionStage<Reply> reply = connections.call(address, call);
    return attempts == 1
        ? reply
        : reply.exceptionallyCompose(_ ->
            Scheduler.SYSTEM
                .delay(Duration.ofMillis(STATUS_PAUSE_MILLIS))
                .thenCompose(_ -> call(address, call, attempts - 1)));
  }

  /** Records that a cluster has accepted this server. */
  void join(UUID cluster) {
    var _ = post(() -> step(new Input.Join(cluster)));
  }

  /** Adds server addresses that other members know. */
  void learned(List<String> addresses) {
    var _ = post(() -> step(new Input.Discovered(addresses)));
  }

  /** Stops the bootstrap, and waits for a step that may just be opening the log. */
  void close() {
    closed = true;
    loop.close();
    boolean _ = loop.awaitEnd(CLOSE_TIMEOUT);
  }

  private interface Task {
    void run() throws IOException;
  }

  /** Runs a task on the thread. Returns false if the loop is closed or its queue is full. */
  private boolean post(Task task) {
    boolean taken = !closed && tasks.offer(task);
    loop.wake();
    return taken;
  }

  private synchronized Duration run() {
    for (Task next = tasks.poll(); next != null && !closed; next = tasks.poll()) {
      attempt(next);
    }
    if (now() >= wakeAt && !closed) {
      attempt(() -> step(new Input.TimePassed()));
    }
    return pause();
  }

  private Duration pause() {
    return failed || wakeAt == Output.NEVER ? Loop.UNTIL_WOKEN : Duration.ofNanos(wakeAt - now());
  }

  private void attempt(Task task) {
    try {
      task.run();
    } catch (IOException | RuntimeException e) {
      failed = true;
      LOG.log(System.Logger.Level.DEBUG, "bootstrap failed", e);
      fatal.accept("this server cannot take part in its cluster: " + e.getMessage());
    }
  }

  private long now() {
    return System.nanoTime() - start;
  }

  private @Nullable PeerStatus step(Input input) throws IOException {
    if (failed) {
      return null;
    }
    Output output = bootstrap.step(now(), input);
    PeerStatus reply = output.reply();
    BootstrapState remember = output.persist();
    execute(output);
    if (remember != null) {
      step(store(remember));
    }
    return reply;
  }

  private Input store(BootstrapState state) throws IOException {
    try {
      BootstrapFile.write(disk, state);
      return new Input.Persisted();
    } catch (StorageFull e) {
      return new Input.NotPersisted(String.valueOf(e.getMessage()));
    }
  }

  private void execute(Output output) throws IOException {
    UUID successor = output.replacedBy();
    if (successor != null) {
      throw new IOException(events.replacedBy(successor));
    }
    output.queries().forEach(this::ask);
    if (!output.waiting().isEmpty()) {
      LOG.log(System.Logger.Level.INFO, output.waiting());
    }
    FormedCluster formed = output.formed();
    if (formed != null) {
      events.formed(formed);
    }
    JoinableCluster joinable = output.join();
    if (joinable != null) {
      events.joinable(joinable);
    }
    wakeAt = output.wakeAt();
  }

  private void ask(PeerQuery ask) {
    Call call = new Call(Call.Method.BOOTSTRAP_STATUS, "", CALL_MILLIS, ask.peerStatus().encode());
    var _ =
        connections
            .call(ask.address(), call)
            .handle((reply, failure) -> post(() -> answered(ask.address(), reply, failure)));
  }

  private void answered(String address, @Nullable Reply reply, @Nullable Throwable failure)
      throws IOException {
    if (reply == null || !reply.isDone()) {
      String why = failure == null ? "it refused" : String.valueOf(failure.getMessage());
      step(new Input.Unreachable(address, reply == null ? why : reply.text()));
      return;
    }
    try {
      step(new Input.Answered(address, PeerStatus.decode(reply.body())));
    } catch (IllegalArgumentException e) {
      step(new Input.Unreachable(address, "its answer is invalid: " + e.getMessage()));
    }
  }
}
