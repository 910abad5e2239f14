package io.discovery.backend.clientrpc;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acl.Permissions;
import io.discovery.backend.LargeCatalog;
import io.discovery.backend.topics.PollCodec;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import io.discovery.federation.Poll;
import io.discovery.federation.Scope;
import io.discovery.federation.Update;
import io.discovery.federation.Version;
import io.discovery.rpc.Call;
import io.discovery.runtime.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** An agent for each node, on three servers in one process and without sockets. */
class ManySubscribersTest {
  private static final UUID CLUSTER = new UUID(1, 1);
  private static final int CALL_MILLIS = 600_000;

  private final LargeCatalog catalog = new LargeCatalog();
  private final List<LocalPolls> servers =
      Stream.generate(() -> new LocalPolls(Scheduler.SYSTEM, catalog, () -> {})).limit(3).toList();

  /** Completes with whether the answer has a content. */
  private CompletableFuture<Boolean> follow(int agent, Topic.Subscribable topic, boolean atOnce) {
    Version seen =
        new Version(Version.epoch(CLUSTER), TopicView.mark(catalog.published().snapshot(), topic));
    Poll poll = new Poll(Scope.LOCAL, List.of(new Poll.Wanted(topic, seen)), atOnce);
    Call call = new Call(Call.Method.POLL_LOCAL, "", CALL_MILLIS, PollCodec.encode("", poll));
    return servers
        .get(agent % servers.size())
        .answer(call, CLUSTER, _ -> Permissions.BuiltIn.ALL, _ -> 1)
        .thenApply(
            body -> PollCodec.decodeAnswer(body).updates().getFirst() instanceof Update.Changed);
  }

  @Test
  void aChangeReachesAllItsSubscribersAndNoOthers() {
    List<CompletableFuture<Boolean>> ofOwnNodes =
        IntStream.range(1, LargeCatalog.NODES)
            .mapToObj(agent -> follow(agent, new Topic.OfNode("node-" + agent), false))
            .toList();
    catalog.measure(
        "agents of the same datacenter",
        () -> {
          List<CompletableFuture<?>> answers = new ArrayList<>();
          for (int agent = 0; agent < LargeCatalog.NODES; agent++) {
            answers.add(
                follow(agent, LargeCatalog.SHARED, false)
                    .thenAccept(hasContent -> assertTrue(hasContent)));
          }
          // A server takes its calls in order, so all others wait once it has answered this one.
          IntStream.range(0, servers.size())
              .forEach(server -> follow(server, LargeCatalog.SHARED, true).join());
          return answers;
        });
    assertTrue(ofOwnNodes.stream().noneMatch(CompletableFuture::isDone));
  }
}
