package io.discovery.client;

import io.discovery.acl.AccessSettings;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.LeaderRetry;
import io.discovery.backend.PublishedState;
import io.discovery.backend.access.AccessMode;
import io.discovery.backend.access.AgentTokens;
import io.discovery.backend.access.IdentitySource;
import io.discovery.backend.clientrpc.LeaderCalls;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.ForwardingCodec;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.backend.topics.AnswerSources;
import io.discovery.backend.topics.TopicFollower;
import io.discovery.catalog.Command;
import io.discovery.catalog.CommandCodec;
import io.discovery.catalog.Origin;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Registry;
import io.discovery.federation.CachedTopic;
import io.discovery.federation.Reachability;
import io.discovery.federation.Scope;
import io.discovery.federation.TopicCache;
import io.discovery.federation.source.Freshness;
import io.discovery.federation.source.Source;
import io.discovery.federation.source.SourceChoice;
import io.discovery.raft.ReadConsistency;
import io.discovery.rpc.Call;
import io.discovery.rpc.Ids;
import io.discovery.rpc.Reply;
import io.discovery.rpc.ServerConnections;
import io.discovery.rpc.wire.ServerStatus;
import io.discovery.runtime.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The catalog of a client agent, which has no log. Any thread; returns at once. */
public final class RemoteCatalog
    implements CatalogAccess, AnswerSources, RequestForwarder, AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.discovery.remote");

  /** Pause between two requests for this agent's node, ms. */
  private static final long RETRY_MILLIS = 500;

  /** Number of failed requests since the start after which a warning is logged: five seconds. */
  private static final int FAILURES_BEFORE_WARNING = 10;

  /** Timeout of a command, ms. It is longer than a server tries to add the command to the log. */
  private static final int COMMAND_MILLIS = 9_000;

  /** The last state that a server sent. */
  private record Contact(ServerStatus status, @Nullable UUID cluster) {}

  /** This agent's own access settings, which hold until a server has answered, and its tokens. */
  public record Access(AccessSettings settings, AccessMode mode, AgentTokens tokens) {}

  private final Scheduler scheduler;
  private final ServerDirectory directory;
  private final RemoteIdentities identities;
  private final ServerClient servers;
  private final ServerSearch search;
  private final PollSender polls;
  private final TopicFollower follower;
  private final OwnWrites writes;
  private final LeaderRetry retry;
  private final Executor thread;
  private final Topic.OfNode own;
  private final SourceChoice choice;
  private final LongSupplier clock;
  private final CompletableFuture<@Nullable Void> ready = new CompletableFuture<>();
  private volatile Contact contact;
  private volatile Consumer<@Nullable List<Reachability>> datacenters = _ -> {};
  private String server = "";
  private boolean wasDiverted;
  private volatile boolean closed;
  private volatile boolean left;

  /** Number of failed requests since the start. */
  private int failures;

  /**
   * Starts to search for servers.
   *
   * @param thread runs one task at a time
   * @param connections connections to the servers
   * @param node name of this agent's node
   * @param maxStale age beyond which outdated data is no longer used to answer DNS queries
   */
  public RemoteCatalog(
      Scheduler scheduler,
      Executor thread,
      ServerConnections connections,
      ServerDirectory directory,
      String node,
      Duration maxStale,
      Access access) {
    this.scheduler = scheduler;
    retry = new LeaderRetry(scheduler);
    contact = new Contact(ServerStatus.getDefaultInstance(), null);
    this.directory = directory;
    this.thread = thread;
    own = new Topic.OfNode(node);
    clock = scheduler::nanos;
    choice = new SourceChoice(scheduler.nanos(), Source.COPY, maxStale);
    servers = new ServerClient(scheduler, connections, directory, access.tokens(), choice);

    polls = new PollSender(scheduler, servers, choice, this::hasAnswer);
    follower = new TopicFollower(scheduler, Scope.LOCAL, thread, polls, choice::isReachable);
    follower.cache().pin(own);
    writes = new OwnWrites(scheduler, follower, thread, own);
    identities =
        new RemoteIdentities(
            scheduler,
            servers,
            node,
            access,
            this::lastContactMillis,
            choice::serverIsCurrent,
            follower::refresh);
    access.tokens().onChange(() -> identities.resume(true));
    search = new ServerSearch(scheduler, thread, servers, this::reached, this::unreachable);
    directory.onChange(search::askNow);
    search.askNow();
    fetchOwnNode();
  }

  private boolean hasAnswer(Topic.Subscribable topic) {
    CachedTopic cached = follower.cache().find(topic);
    CachedTopic.Content content = cached == null ? null : cached.peek();
    return content != null && SourceChoice.hasAnswer(content.view(), topic);
  }

  /** Requests this agent's node until a server has answered. */
  private void fetchOwnNode() {
    var _ =
        follower
            .fetch(own)
            .whenComplete(
                (_, failure) -> {
                  if (failure == null) {
                    ready.complete(null);
                  } else if (!closed) {
                    scheduler.after(Duration.ofMillis(RETRY_MILLIS), this::fetchOwnNode);
                  }
                });
  }

  /** Completes when the servers' data about this agent's node is known. */
  public CompletionStage<@Nullable Void> ready() {
    return ready;
  }

  /** Returns the last state that a server sent. */
  public ServerStatus serverStatus() {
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
    thread.execute(
        () ->
            listener.accept(
                contact.status().equals(ServerStatus.getDefaultInstance())
                    ? null
                    : ForwardingCodec.datacenters(contact.status())));
  }

  /** Returns what the servers say about policies and tokens. */
  public IdentitySource identities() {
    return identities;
  }

  /** Sends a call that may be repeated to any server. */
  public CompletableFuture<Reply> callAnyServer(Call call) {
    return servers.callAny(call);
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
      directory.reached(which);
    }
    if (verify) {
      follower.cache().verify();
    }
    // In this order, so that an agent that has joined knows the datacenters.
    datacenters.accept(ForwardingCodec.datacenters(status));
    contact = new Contact(status, cluster);
    servers.unreachable(false);
    servers.setMembers(status.getServersList());
    if (!status.getLeader().isEmpty()) {
      // A server that has just started does not know all nodes.
      servers.setPacing(new Pacing(status.getNodes()));
    }
    choice.reported(scheduler.nanos(), report(status));
    if (status.getLeader().isEmpty() && hadNoLeader && servers.mayMove()) {
      // No mere election, which must not make all agents move. Another server may know the leader.
      servers.avoid(which);
    } else if (status.getLagging() && servers.mayMove()) {
      servers.avoid(which);
      if (!changed && !lagged) {
        // Only once, or the agent would ask without a pause if no better server can be reached.
        search.askNow();
      }
    }
    if (changed) {
      servers.suspend(server);
      polls.serverChanged();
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
    servers.unreachable(true);
    if (choice.isReachable()) {
      LOG.log(
          System.Logger.Level.WARNING,
          "no server can be reached; queries are answered with the last known data; cause: " + why);
      choice.unreachable();
    } else if (server.isEmpty() && ++failures == FAILURES_BEFORE_WARNING) {
      LOG.log(
          System.Logger.Level.WARNING,
          "no server reached yet: this agent tried "
              + directory.servers()
              + " ("
              + why
              + "); if no server runs at these addresses, correct retry_join, or start an agent"
              + " with \"server\": true there");
    }
    follower.evict();
  }

  /** Returns the data about this agent's node. */
  @Override
  public PublishedState published() {
    Snapshot known = follower.view(own);
    return published(known == null ? Snapshot.EMPTY : known);
  }

  private PublishedState published(Snapshot snapshot) {
    return new PublishedState(
        snapshot, 0, choice.isReachable() ? contact.status().getLeader() : "");
  }

  @Override
  public boolean canHold(List<Topic> topics) {
    return topics.size() == 1 && follower.canHold(topics.getFirst());
  }

  @Override
  public @Nullable PublishedState published(List<Topic> topics) {
    Snapshot known = canHold(topics) ? follower.view(topics.getFirst()) : null;
    return known == null ? null : published(known);
  }

  @Override
  public CompletionStage<?> fetch(List<Topic> topics) {
    return follower.fetch((Topic.Subscribable) topics.getFirst());
  }

  @Override
  public SourceChoice choice() {
    return choice;
  }

  @Override
  public Freshness freshness() {
    return choice.freshness(scheduler.nanos());
  }

  @Override
  public @Nullable Snapshot viewForDns(Topic topic) {
    return choice.choose(null, follower.viewForDns(topic), clock);
  }

  /** Returns the registry of {@link #viewForDns}. */
  public @Nullable Registry registry(Topic topic) {
    Snapshot view = viewForDns(topic);
    return view == null ? null : view.registry();
  }

  @Override
  public CompletionStage<?> fetchForDns(Topic topic) {
    return follower.fetchForDns(topic);
  }

  /** Returns the topics that this agent follows. */
  public TopicCache cache() {
    return follower.cache();
  }

  @Override
  public boolean isCurrent(ReadConsistency guarantee) {
    return false;
  }

  @Override
  public CompletionStage<@Nullable Void> current(ReadConsistency guarantee) {
    return CompletableFuture.failedStage(
        new CommandFailure(CommandFailure.Kind.NO_SERVER, ServerClient.NO_SERVER));
  }

  @Override
  public long lastContactMillis() {
    return contact.status().getContactMillis() + age();
  }

  @Override
  public String refusal() {
    return search.refusal();
  }

  @Override
  public OptionalLong ageMillis() {
    return OptionalLong.of(age());
  }

  /** Returns for how long the connections to servers have kept stalling, ms; 0 if they work. */
  public long stallingMillis() {
    return choice.stallingMillis(scheduler.nanos());
  }

  private long age() {
    return choice.silentMillis(scheduler.nanos());
  }

  @Override
  public CompletionStage<Applied> submit(Command command) {
    return submit(command, "", Origin.NONE);
  }

  @Override
  public CompletionStage<Applied> submit(Command command, String token, Origin origin) {
    if (left) {
      return CompletableFuture.failedStage(
          new CommandFailure(
              CommandFailure.Kind.REFUSED,
              "the write was refused, because this agent has left the cluster"));
    }
    choice.writeSent(scheduler.nanos());
    return send(command, token)
        .whenComplete((_, failure) -> choice.writeEnded(scheduler.nanos(), failure != null))
        .thenCompose(
            applied -> {
              long index = follower.cache().toLocalIndex(applied.index());
              return writes.awaitIndex(index).thenApply(_ -> new Applied(index, applied.result()));
            });
  }

  /**
   * Removes a node from the catalog. After that, no further command of this agent is accepted.
   * Fails with {@link CommandFailure}.
   */
  public CompletionStage<Applied> leave(String node) {
    left = true;
    return send(new Command.DeregisterNode(node), "")
        .whenComplete((_, failure) -> left = failure == null);
  }

  private CompletionStage<Applied> send(Command command, String token) {
    Call call =
        new Call(Call.Method.SUBMIT, token, COMMAND_MILLIS, CommandCodec.encode(0, command));
    return retry.run(
        _ ->
            servers
                .call(call, /* idempotent= */ false, ServerClient.Wait.BRIEFLY)
                .thenApply(ServerClient.Answer::reply)
                .handle(LeaderCalls::outcome)
                .thenCompose(outcome -> outcome));
  }

  @Override
  public Watch watch(Topic topic, long index, Runnable wake) {
    if (topic instanceof Topic.Subscribable followed) {
      var _ = follower.fetch(followed);
    }
    return follower.watch(topic, index, wake);
  }

  @Override
  public CompletableFuture<ForwardedResponse> ask(ForwardedRequest request) {
    return servers.forward(request);
  }

  @Override
  public void close() {
    closed = true;
    search.close();
    retry.end();
    thread.execute(() -> follower.close("this agent is stopping"));
  }
}
