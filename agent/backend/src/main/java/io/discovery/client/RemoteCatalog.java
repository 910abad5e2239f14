package io.discovery.client;

import io.discovery.acl.AccessSettings;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.PublishedState;
import io.discovery.backend.access.AgentTokens;
import io.discovery.backend.access.IdentitySource;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.backend.topics.AnswerSources;
import io.discovery.backend.topics.TopicFollower;
import io.discovery.catalog.Command;
import io.discovery.catalog.Origin;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.federation.CachedTopic;
import io.discovery.federation.Scope;
import io.discovery.federation.TopicCache;
import io.discovery.federation.source.Freshness;
import io.discovery.federation.source.Source;
import io.discovery.federation.source.SourceChoice;
import io.discovery.raft.ReadConsistency;
import io.discovery.rpc.Call;
import io.discovery.rpc.Reply;
import io.discovery.rpc.ServerConnections;
import io.discovery.runtime.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The catalog of a client agent, which has no log. Any thread; returns at once. */
public final class RemoteCatalog
    implements CatalogAccess, AnswerSources, RequestForwarder, AutoCloseable {
  /** Pause between two requests for this agent's node, ms. */
  private static final long RETRY_MILLIS = 500;

  /** This agent's own access settings, which hold until a server has answered, and its tokens. */
  public record Access(
      AccessSettings settings,
      @Nullable Boolean enforcing,
      AgentTokens tokens,
      Consumer<Set<String>> servers) {}

  private final Scheduler scheduler;
  private final RemoteIdentities identities;
  private final ServerClient servers;
  private final ServerContact contact;
  private final TopicFollower follower;
  private final OwnWrites writes;
  private final Executor thread;
  private final Topic.OfNode own;
  private final SourceChoice choice;
  private final LongSupplier clock;
  private final CompletableFuture<@Nullable Void> ready = new CompletableFuture<>();
  private volatile boolean closed;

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
    this.thread = thread;
    own = new Topic.OfNode(node);
    clock = scheduler::nanos;
    choice = new SourceChoice(scheduler.nanos(), Source.COPY, maxStale);
    servers = new ServerClient(scheduler, connections, directory, access.tokens(), choice);

    PollSender polls = new PollSender(scheduler, servers, choice, this::hasAnswer);
    follower = new TopicFollower(scheduler, Scope.LOCAL, thread, polls, choice::isReachable);
    follower.cache().pin(own);
    writes = new OwnWrites(scheduler, servers, choice, follower, thread, own);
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
    contact = new ServerContact(scheduler, thread, servers, choice, follower, identities);
    directory.onChange(contact::askNow);
    contact.askNow();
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
            .whenComplete((_, failure) -> {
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

  public ServerContact contact() {
    return contact;
  }

  /** Returns what the servers say about policies and tokens. */
  public IdentitySource identities() {
    return identities;
  }

  /** Sends a call that may be repeated to any server. */
  public CompletableFuture<Reply> callAnyServer(Call call) {
    return servers.callAny(call);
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
  public long history() {
    return cache().toLocalIndex(0);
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
    return CompletableFuture.failedStage(ServerClient.noServer());
  }

  @Override
  public long lastContactMillis() {
    return contact.status().getContactMillis() + age();
  }

  @Override
  public String refusal() {
    return contact.refusal();
  }

  @Override
  public boolean knowsServer() {
    return !servers.directory().servers().isEmpty();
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
    return writes.submit(command, token);
  }

  /**
   * Removes a node from the catalog. After that, no further command of this agent is accepted.
   * Fails with {@link CommandFailure}.
   */
  public CompletionStage<Applied> leave(String node) {
    return writes.leave(node);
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
    contact.close();
    writes.close();
    thread.execute(() -> follower.close("this agent is stopping"));
  }
}
