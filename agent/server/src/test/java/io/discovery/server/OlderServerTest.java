package io.discovery.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.discovery.catalog.Command;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.federation.Publisher;
import io.discovery.federation.Scope;
import io.discovery.fixtures.Await;
import io.discovery.raft.Message;
import io.discovery.rpc.Call;
import io.discovery.rpc.Ids;
import io.discovery.rpc.PeerIdentity;
import io.discovery.rpc.Reply;
import io.discovery.rpc.RpcHandler;
import io.discovery.rpc.RpcServer;
import io.discovery.rpc.Wire;
import io.discovery.rpc.wire.BodyPart;
import io.discovery.rpc.wire.Follow;
import io.discovery.rpc.wire.Followed;
import io.discovery.rpc.wire.ServerStatus;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A client agent whose server knows only FOLLOW, as those of the versions 0.1.0 and 0.2.0 do. */
@Timeout(180)
class OlderServerTest implements RpcHandler {
  private static final UUID CLUSTER = new UUID(7, 8);
  private static final Topic WEB = new Topic.OfService("web");

  @TempDir Path root;
  private final Queue<Follow> requests = new ConcurrentLinkedQueue<>();

  /** Completes with the state that replaces the first one. */
  private final CompletableFuture<Snapshot> changed = new CompletableFuture<>();

  private final Snapshot first = register(Snapshot.EMPTY, 80);

  private static Snapshot register(Snapshot state, int port) {
    Command command =
        new Command.Register(
            Node.ofAgent("a", "", "10.0.0.1"),
            false,
            List.of(Service.of("web", "web", port)),
            List.of());
    return Samples.after(state, command);
  }

  @Test
  void theAgentFollowsTopicsWithTheOlderCall() {
    try (Fleet fleet = new Fleet(root, 1, 1)) {
      PeerIdentity self = new PeerIdentity(UUID.randomUUID(), CLUSTER, "dc1", "older");
      RpcServer server =
          new RpcServer(fleet.vertx, () -> self, this, null, 100, Duration.ofSeconds(10));
      Object _ =
          Await.result(
              server
                  .listen(
                      new InetSocketAddress(
                          InetAddress.getLoopbackAddress(), fleet.ports.getFirst()))
                  .toCompletionStage());
      try (Client one = new Client(fleet, "one")) {
        Object _ = Fleet.retry(() -> one.catalog.fetch(List.of(WEB)));
        assertEquals(List.of(80), one.web());
        fleet.await(
            "the agent names its version",
            () -> requests.stream().anyMatch(each -> each.getSeen() == first.index()));
        changed.complete(register(first, 81));
        fleet.await("the agent has the new port", () -> List.of(81).equals(one.web()));
      }
    }
  }

  @Override
  public boolean admits(InetAddress address) {
    return true;
  }

  @Override
  public void received(Message message) {}

  @Override
  public CompletionStage<Reply> called(PeerIdentity from, Call call) {
    return switch (call.method()) {
      case SERVER_STATE ->
          CompletableFuture.completedFuture(
              new Reply(
                  Reply.Status.DONE,
                  ServerStatus.newBuilder()
                      .setCluster(Ids.encode(CLUSTER))
                      .setIndex(1)
                      .setLeader("leader")
                      .build()
                      .toByteArray()));
      case FOLLOW -> follow(Wire.parse("topic", Follow::parseFrom, call.body()));
      default ->
          CompletableFuture.completedFuture(
              Reply.refused(RefusalCode.UNKNOWN_METHOD, "unknown method 16"));
    };
  }

  private CompletionStage<Reply> follow(Follow request) {
    if (!request.hasService()) {
      return new CompletableFuture<>();
    }
    requests.add(request);
    if (!request.getCluster().equals(Ids.encode(CLUSTER)) || request.getSeen() < first.index()) {
      return CompletableFuture.completedFuture(reply(first));
    }
    return request.getSeen() == first.index()
        ? changed.thenApply(OlderServerTest::reply)
        : new CompletableFuture<>();
  }

  private static Reply reply(Snapshot state) {
    byte[] content = Publisher.encode(TopicView.of(state, WEB), Scope.LOCAL);
    return new Reply(
        Reply.Status.DONE,
        Followed.newBuilder()
            .setCluster(Ids.encode(CLUSTER))
            .setIndex(state.index())
            .setMark(state.index())
            .setContent(BodyPart.newBuilder().setContent(ByteString.copyFrom(content)))
            .build()
            .toByteArray());
  }
}
