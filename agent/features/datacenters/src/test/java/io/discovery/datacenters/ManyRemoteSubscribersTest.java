package io.discovery.datacenters;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acl.AccessSettings;
import io.discovery.acl.Credential;
import io.discovery.acl.Identity;
import io.discovery.acl.Permissions;
import io.discovery.backend.LargeCatalog;
import io.discovery.backend.access.IdentitySource;
import io.discovery.backend.topics.PollCodec;
import io.discovery.catalog.TopicView;
import io.discovery.federation.Poll;
import io.discovery.federation.Reachability;
import io.discovery.federation.Scope;
import io.discovery.federation.Update;
import io.discovery.federation.Version;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.SerialExecutor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * As many agents in Rome as Paris has nodes, on three servers in one process and without sockets.
 */
class ManyRemoteSubscribersTest {
  private static final Reachability PARIS = new Reachability("paris", true, "10.0.0.1:8300", "");

  static final IdentitySource WITHOUT_ACLS =
      new IdentitySource() {
        @Override
        public AccessSettings settings() {
          return new AccessSettings(true, false, false, false);
        }

        @Override
        public Identity self() {
          return Identity.SERVER;
        }

        @Override
        public Identity dns() {
          return Identity.UNKNOWN;
        }

        @Override
        public Identity find(Credential credential) {
          return Identity.UNKNOWN;
        }

        @Override
        public CompletionStage<Identity> fetch(Credential credential) {
          return CompletableFuture.completedStage(Identity.UNKNOWN);
        }

        @Override
        public long ageMillis() {
          return 0;
        }
      };

  private record Server(SerialExecutor thread, PollRelay polls, FollowedCatalog copy) {}

  private final LargeCatalog catalog = new LargeCatalog();
  private final List<SerialExecutor> threads =
      Stream.generate(() -> new SerialExecutor("datacenters")).limit(4).toList();
  private final PollResponder paris = responder(threads.getLast());
  private final List<Server> rome = threads.subList(0, 3).stream().map(this::server).toList();

  private PollResponder responder(SerialExecutor thread) {
    return new PollResponder(
        Scheduler.SYSTEM, thread, catalog, WITHOUT_ACLS, (_, _) -> {}, () -> new UUID(1, 1));
  }

  private Server server(SerialExecutor thread) {
    return new Server(
        thread,
        new PollRelay(Scheduler.SYSTEM, thread, catalog),
        new FollowedCatalog(
            Scheduler.SYSTEM,
            thread,
            poll -> Polls.updates(paris.publish(poll)),
            () -> PARIS,
            Duration.ofDays(1)));
  }

  @AfterEach
  void stop() {
    threads.forEach(SerialExecutor::close);
  }

  /** Polls until there is another version. */
  private CompletableFuture<Version> follow(int agent, Version seen) {
    Server server = rome.get(agent % rome.size());
    Poll poll = new Poll(Scope.REMOTE, List.of(new Poll.Wanted(LargeCatalog.SHARED, seen)), false);
    return server
        .polls()
        .relay(poll, server.copy(), () -> PARIS, () -> Permissions.BuiltIn.ALL)
        .thenCompose(reply ->
            PollCodec.decodeAnswer(reply.body()).updates().getFirst()
                    instanceof Update.Changed changed
                ? CompletableFuture.completedFuture(changed.version())
                : follow(agent, seen));
  }

  private long mark() {
    return TopicView.mark(catalog.published().snapshot(), LargeCatalog.SHARED);
  }

  @Test
  void aChangeReachesAllSubscribersInAnotherDatacenter() {
    catalog.measure(
        "agents of another datacenter",
        () -> {
          Version seen = follow(0, Version.NONE).join();
          assertEquals(mark(), seen.index());
          List<CompletableFuture<?>> answers = new ArrayList<>();
          for (int agent = 0; agent < LargeCatalog.NODES; agent++) {
            answers.add(
                follow(agent, seen).thenAccept(version -> assertEquals(mark(), version.index())));
          }
          // A server takes its calls in order, so all others wait once it has answered this one.
          IntStream.range(0, rome.size()).forEach(server -> follow(server, Version.NONE).join());
          return answers;
        });
  }
}
