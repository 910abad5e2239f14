package io.discovery.backend.clientrpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acl.Permissions;
import io.discovery.backend.LargeCatalog;
import io.discovery.backend.topics.PollCodec;
import io.discovery.catalog.Command;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.federation.Poll;
import io.discovery.federation.Scope;
import io.discovery.federation.Update;
import io.discovery.federation.Version;
import io.discovery.rpc.Call;
import io.discovery.runtime.Scheduler;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LocalPollsTest {
  private static final UUID CLUSTER = new UUID(7, 8);

  private final LargeCatalog catalog = new LargeCatalog();
  private final LocalPolls polls = new LocalPolls(Scheduler.SYSTEM, catalog, () -> {});

  private CompletableFuture<byte[]> poll(String service, Version seen, int millis) {
    Poll poll =
        new Poll(Scope.LOCAL, List.of(new Poll.Wanted(new Topic.OfService(service), seen)), false);
    Call call = new Call(Call.Method.POLL_LOCAL, "", millis, PollCodec.encode("", poll));
    return polls.answer(call, CLUSTER, _ -> Permissions.BuiltIn.ALL, _ -> 1);
  }

  private static Update update(CompletableFuture<byte[]> body) {
    return PollCodec.decodeAnswer(body.join()).updates().getFirst();
  }

  private void register(String node, String... tags) {
    var _ =
        catalog.submit(
            new Command.Register(
                Node.ofAgent(node, "", "10.9.0.1"),
                false,
                List.of(Service.of("web", "web", 80, tags)),
                List.of()));
  }

  @Test
  void allSubscribersOfAChangeShareOneResponse() {
    register("a");
    Version seen =
        assertInstanceOf(Update.Changed.class, update(poll("web", Version.NONE, 60_000))).version();
    CompletableFuture<byte[]> one = poll("web", seen, 60_000);
    CompletableFuture<byte[]> other = poll("web", seen, 60_000);
    register("b");
    assertInstanceOf(Update.Changed.class, update(one));
    assertSame(one.join(), other.join());
  }

  @Test
  void aSubscriberThatIsAheadOfTheLeaderLearnsOfTheRevert() {
    Version lost = new Version(Version.epoch(CLUSTER), 1_000_000);
    assertTrue(
        assertInstanceOf(Update.Changed.class, update(poll("web", lost, 60_000)))
            .version()
            .reverts(lost));
  }

  @Test
  void aPollWithoutNewsIsAnsweredBeforeItsTimeout() {
    Version seen =
        assertInstanceOf(Update.Changed.class, update(poll("web", Version.NONE, 60_000))).version();
    assertEquals(
        new Update.Unchanged(0, catalog.published().snapshot().index()),
        update(poll("web", seen, 10)));
  }

  @Test
  void aSubscriberLearnsThatAContentIsTooLarge() {
    for (int i = 0; i < 9; i++) {
      register("n" + i, "x".repeat(1 << 20));
    }
    assertEquals(new Update.TooLarge(), update(poll("web", Version.NONE, 60_000)));
  }
}
