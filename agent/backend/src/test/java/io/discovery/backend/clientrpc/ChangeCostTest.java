package io.discovery.backend.clientrpc;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acl.Permissions;
import io.discovery.backend.LargeCatalog;
import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.backend.topics.PollCodec;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.federation.Poll;
import io.discovery.federation.Poller;
import io.discovery.federation.Publisher;
import io.discovery.federation.Scope;
import io.discovery.federation.TopicCache;
import io.discovery.federation.Update;
import io.discovery.federation.Version;
import io.discovery.rpc.Call;
import io.discovery.runtime.Scheduler;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The bytes that 500 subscribers receive when one instance of a service flaps. */
@Timeout(300)
class ChangeCostTest {
  private static final int SUBSCRIBERS = 500;
  private static final Topic.Subscribable WEB = new Topic.OfService("web");

  private final LargeCatalog catalog = new LargeCatalog();
  private final LocalPolls server = new LocalPolls(Scheduler.SYSTEM, catalog, () -> {});
  private final TopicCache cache = new TopicCache(Scope.LOCAL);
  private final Poller poller = new Poller(cache);
  private final List<ResponsePart.Continuation> rests = new CopyOnWriteArrayList<>();
  private long now;

  private void register(int node, CheckStatus status) {
    Check check =
        new Check("web", "web", status, "", "HTTP GET: 200 OK", "web", "web", List.of(), "http", 1);
    Node machine =
        Node.ofAgent(
            "web-" + node, new UUID(1, node).toString(), "10.1." + node / 250 + "." + node % 250);
    var _ =
        catalog.submit(
            new Command.Register(
                machine, false, List.of(Service.of("web", "web", 80)), List.of(check)));
  }

  private Poll nextPoll() {
    now += TimeUnit.SECONDS.toNanos(1);
    poller.add(WEB, now);
    return Objects.requireNonNull(poller.nextPoll(now));
  }

  private CompletableFuture<byte[]> send(Poll poll) {
    return server.answer(
        new Call(Call.Method.POLL_LOCAL, "", 600_000, PollCodec.encode("", poll)),
        new UUID(1, 1),
        _ -> Permissions.BuiltIn.ALL,
        rest -> {
          rests.add(rest);
          return rests.size();
        });
  }

  private void receive(Poll poll, byte[] body) {
    var _ =
        poller.answered(
            poll,
            PollCodec.decodeAnswer(body).whole(_ -> rests.getLast()).toCompletableFuture().join(),
            now);
  }

  private byte[] content() {
    return Objects.requireNonNull(Objects.requireNonNull(cache.find(WEB)).peek()).encoded().bytes();
  }

  private Snapshot view() {
    return Objects.requireNonNull(Objects.requireNonNull(cache.find(WEB)).peek()).view();
  }

  private void assertCurrent() {
    assertArrayEquals(
        Publisher.encode(TopicView.of(catalog.published().snapshot(), WEB), Scope.LOCAL),
        content());
    assertEquals(TopicCache.decode(content()), view());
  }

  private void subscribe(int instances) {
    IntStream.range(0, instances).forEach(node -> register(node, CheckStatus.PASSING));
    Poll first = nextPoll();
    receive(first, send(first).join());
  }

  private long bytesOfAChange(int instances) {
    subscribe(instances);
    Poll poll = nextPoll();
    List<CompletableFuture<byte[]>> answers =
        Stream.generate(() -> send(poll)).limit(SUBSCRIBERS).toList();
    register(instances / 2, CheckStatus.CRITICAL);
    receive(poll, answers.getFirst().join());
    assertCurrent();
    long bytes = answers.stream().mapToLong(each -> each.join().length).sum();
    System.out.printf(
        Locale.ROOT,
        "%d instances: %d bytes, %d with whole contents%n",
        instances,
        bytes,
        (long) content().length * SUBSCRIBERS);
    return bytes;
  }

  @Test
  void tenTimesTheInstancesCostAtMostTwiceTheBytes() {
    long few = bytesOfAChange(200);
    assertTrue(bytesOfAChange(2_000) <= 2 * few);
  }

  @Test
  void aSubscriberThatHasMissedChangesCatchesUp_andAReleasedOneGetsWholeContents() {
    subscribe(100);
    Poll released = new Poll(Scope.LOCAL, List.of(new Poll.Wanted(WEB, Version.NONE)), false);
    int node = 100;
    for (int missed : List.of(1, 5, 70)) {
      for (int i = 0; i < missed; i++) {
        register(node++, CheckStatus.WARNING);
        assertFalse(isDifference(send(released).join()));
      }
      Poll poll = nextPoll();
      byte[] body = send(poll).join();
      assertEquals(missed < 70, isDifference(body));
      receive(poll, body);
      assertCurrent();
    }
  }

  private static boolean isDifference(byte[] body) {
    return ((Update.Changed) PollCodec.decodeAnswer(body).updates().getFirst()).difference();
  }

  @Test
  void afterADifferenceThatDoesNotFit_theOldContentStaysUntilTheWholeOneArrives() {
    subscribe(100);
    byte[] before = content();
    register(0, CheckStatus.CRITICAL);
    Poll poll = nextPoll();
    Update.Changed update =
        (Update.Changed) PollCodec.decodeAnswer(send(poll).join()).updates().getFirst();
    update.content()[10]++;
    var _ = poller.answered(poll, List.of(update), now);
    assertArrayEquals(before, content());
    Poll again = nextPoll();
    byte[] body = send(again).join();
    assertFalse(isDifference(body));
    receive(again, body);
    assertCurrent();
  }

  @Test
  void aSubscriberDecodesOnlyTheInstanceThatHasChanged() {
    subscribe(100);
    Snapshot before = view();
    register(7, CheckStatus.CRITICAL);
    Poll poll = nextPoll();
    receive(poll, send(poll).join());

    assertCurrent();
    assertSame(before.registry().findNode("web-8"), view().registry().findNode("web-8"));
  }

  @Test
  void aServiceThatIsTooLargeCostsOthersNothing() {
    subscribe(100);
    for (int node = 0; node <= Scope.LOCAL.maxAnswerBytes / 100_000; node++) {
      Service large = Service.of("large", "large", 80, "x".repeat(100_000));
      var _ =
          catalog.submit(
              new Command.Register(
                  Node.ofAgent("n" + node, "", "10.2.0.1"), false, List.of(large), List.of()));
    }
    Poll.Wanted wanted = new Poll.Wanted(new Topic.OfService("large"), Version.NONE);
    byte[] refusal = send(new Poll(Scope.LOCAL, List.of(wanted), false)).join();
    assertEquals(List.of(new Update.TooLarge()), PollCodec.decodeAnswer(refusal).updates());

    register(0, CheckStatus.CRITICAL);
    assertTrue(isDifference(send(nextPoll()).join()));
  }
}
