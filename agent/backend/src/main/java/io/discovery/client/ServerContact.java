package io.discovery.client;

import io.discovery.backend.forwarding.ForwardingCodec;
import io.discovery.backend.topics.TopicFollower;
import io.discovery.federation.Reachability;
import io.discovery.federation.source.SourceChoice;
import io.discovery.os.Failures;
import io.discovery.rpc.Ids;
import io.discovery.rpc.Wire;
import io.discovery.rpc.wire.ServerStatus;
import io.discovery.runtime.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Asks for the state of a server: regularly, and soon after a call has failed. The server that
 * answers becomes the {@link CurrentServer}, and the polls move to it. Any thread.
 */
public final class ServerContact {
  private static final System.Logger LOG = System.getLogger("io.discovery.remote");

  /** Number of failed requests since the start after which a warning is logged: five seconds. */
  private static final int FAILURES_BEFORE_WARNING = 10;

  /** The last state that a server sent. */
  private record Contact(ServerStatus status, @Nullable UUID cluster) {}

  private final Scheduler scheduler;
  private final Executor thread;
  private final ServerClient servers;
  private final SourceChoice choice;
  private final TopicFollower follower;
  private final RemoteIdentities identities;
  private volatile Contact contact = new Contact(ServerStatus.getDefaultInstance(), null);
  private volatile Consumer<@Nullable List<Reachability>> datacenters = _ -> {};
  private volatile boolean closed;
  private volatile String refusal = "";

  /** Timer of the next request. */
  private Scheduler.Timer timer = () -> {};

  private boolean asking;
  private String server = "";
  private boolean wasDiverted;

  /** Number of failed requests since the start. */
  private int failures;

  /**
   * @param thread that of the follower
   */
  ServerContact(
      Scheduler scheduler,
      Executor thread,
      ServerClient servers,
      SourceChoice choice,
      TopicFollower follower,
      RemoteIdentities identities) {
    this.scheduler = scheduler;
    this.thread = thread;
    this.servers = servers;
    this.choice = choice;
    this.follower = follower;
    this.identities = identities;
    servers.onFailure(
        () -> thread.execute(() -> askAfter(servers.pacing().reconnectMillis(random()))));
  }

  /** Returns the last state that a server sent. */
  public ServerStatus status() {
    return contact.status();
  }

  /** Returns the id of that server's cluster, or null if it has none yet. */
  public @Nullable UUID cluster() {
    return contact.cluster();
  }

  /** Sets who is told of the other datacenters; it gets null while no server can be reached. */
  public void onDatacenters(Consumer<@Nullable List<Reachability>> listener) {
    datacenters = listener;
    // A server may have answered already.
    thread.execute(() ->
        listener.accept(
            contact.status().equals(ServerStatus.getDefaultInstance())
                ? null
                : ForwardingCodec.datacenters(contact.status())));
  }

  /** Asks at once, unless a request is in progress. */
  void askNow() {
    thread.execute(this::ask);
  }

  private void askAfter(long millis) {
    timer.cancel();
    timer = scheduler.after(Duration.ofMillis(millis), thread, this::ask);
  }

  private void ask() {
    if (closed) {
      servers.use(null);
    } else if (!asking) {
      asking = true;
      var _ =
          servers
              .state()
              .whenComplete((answer, failure) -> thread.execute(() -> answered(answer, failure)));
    }
  }

  private void answered(ServerClient.@Nullable Answer answer, @Nullable Throwable failure) {
    boolean done = answer != null && answer.reply().isDone();
    // The next request must follow in any case.
    asking = false;
    askAfter(done ? servers.pacing().stateMillis() : servers.pacing().retryMillis(random()));
    refusal = servers.refusal(answer);
    if (answer != null && done) {
      reached(
          answer.server(),
          Wire.parse("server state", ServerStatus::parseFrom, answer.reply().body()));
    } else {
      unreachable(answer == null ? Failures.reason(failure) : answer.reply().text());
    }
    // After the follower's tasks, which replace waiting polls. A server that refuses this agent is
    // used too: it tells each caller why, and may accept a caller's token.
    thread.execute(() -> servers.use(answer == null ? null : answer.server()));
  }

  private void reached(String which, ServerStatus status) {
    UUID cluster = Ids.decodeCluster(status.getCluster());
    boolean first = !choice.isReachable();
    boolean changed = !which.equals(server);
    boolean hadNoLeader = !first && !changed && contact.status().getLeader().isEmpty();
    boolean lagged = contact.status().getLagging();
    boolean verify =
        first
            || (status.hasUptimeMillis()
                && choice.mayBeReverted(scheduler.nanos(), status.getUptimeMillis(), !changed));
    if (first) {
      LOG.log(System.Logger.Level.INFO, "server reached server=" + which);
      servers.directory().reached(which);
    }
    if (verify) {
      follower.cache().verify();
    }
    // In this order, so that an agent that has joined knows the datacenters.
    datacenters.accept(ForwardingCodec.datacenters(status));
    contact = new Contact(status, cluster);
    servers.reached(status);
    choice.reported(scheduler.nanos(), report(status));
    if (status.getLeader().isEmpty() && hadNoLeader && servers.mayMove()) {
      // No mere election, which must not make all agents move. Another server may know the leader.
      servers.avoid(which);
    } else if (status.getLagging() && servers.mayMove()) {
      servers.avoid(which);
      if (!changed && !lagged) {
        // Only once, or the agent would ask without a pause if no better server can be reached.
        askNow();
      }
    }
    if (changed) {
      servers.suspend(server);
      follower.forgetSizes();
    }
    identities.resume(changed);
    boolean diverted = !status.getLeader().isEmpty() && servers.takeDiverted();
    if (diverted && wasDiverted && !changed && servers.mayMove()) {
      // It names a leader, but does not catch up, as with a disk that has hung since its start.
      servers.avoid(which);
    }
    wasDiverted = diverted;
    if (changed || verify || diverted) {
      follower.restart();
    }
    server = which;
    follower.evict();
    servers.closeAllExcept(which);
  }

  private SourceChoice.Report report(ServerStatus status) {
    return new SourceChoice.Report(
        !status.getLeader().isEmpty(),
        status.getLagging(),
        Math.max(status.getContactMillis(), status.getAgeMillis()),
        (long) servers.pacing().stateMillis() + servers.pacing().answerMillis());
  }

  private void unreachable(String why) {
    datacenters.accept(null);
    servers.unreachable();
    if (choice.isReachable()) {
      LOG.log(
          System.Logger.Level.WARNING,
          "no server can be reached; queries are answered with the last known data; cause: " + why);
      choice.unreachable();
    } else if (server.isEmpty() && ++failures == FAILURES_BEFORE_WARNING) {
      LOG.log(
          System.Logger.Level.WARNING,
          "no server reached yet: this agent tried "
              + servers.directory().servers()
              + " ("
              + why
              + "); if no server runs at these addresses, correct retry_join, or start an agent"
              + " with \"server\": true there");
    }
    follower.evict();
  }

  /** Returns which server has refused the last request and why, or an empty string. */
  String refusal() {
    return refusal;
  }

  private double random() {
    return scheduler.random().nextDouble();
  }

  /** Makes no further requests. */
  void close() {
    closed = true;
  }
}
