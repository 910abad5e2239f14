package io.discovery.federation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.discovery.catalog.Command;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TopicCacheTest {
  private static final long SECOND = 1_000_000_000L;
  private static final Topic.Subscribable WEB = new Topic.OfService("web");
  private static final Topic.Subscribable DB = new Topic.OfService("db");

  private final TopicCache cache = new TopicCache(Scope.REMOTE);
  private final Poller poller = new Poller(cache);
  private Snapshot state = Snapshot.EMPTY;

  private void register(String name, String... tags) {
    Command command =
        new Command.Register(
            Node.ofAgent("a", "", "10.0.0.1"),
            false,
            List.of(Service.of(name, name, 80, tags)),
            List.of());
    state = Samples.after(state, command);
  }

  private Poll poll(long now) {
    return Objects.requireNonNull(poller.nextPoll(now));
  }

  /** The publisher's clock is 100 s ahead, and its state was current so long after the arrival. */
  private @Nullable List<Update> answer(
      Poll poll, Snapshot from, long epoch, long current, boolean mayWait) {
    return Publisher.answer(
        poll,
        topic ->
            new Publisher.Content(
                new Version(epoch, TopicView.mark(from, topic)),
                0,
                100 * SECOND + current,
                () -> EncodedTopic.of(Publisher.encode(TopicView.of(from, topic), Scope.REMOTE))),
        100 * SECOND,
        mayWait);
  }

  private TopicCache.Outcome exchange(long now, Snapshot from, long epoch, long current) {
    Poll poll = poll(now);
    return poller.answered(
        poll, Objects.requireNonNull(answer(poll, from, epoch, current, false)), now + 9 * SECOND);
  }

  private CachedTopic.Content content(Topic topic) {
    return Objects.requireNonNull(Objects.requireNonNull(cache.find(topic)).read());
  }

  @Test
  void theAgeCountsFromTheRequestHoweverLateTheAnswerArrives() {
    register("web");
    poller.add(WEB, 0);
    assertEquals(List.of(WEB), exchange(SECOND, state, 1, 2 * SECOND).changed());
    assertEquals(3 * SECOND, content(WEB).currentAt());
    assertNull(answer(poll(10 * SECOND), state, 1, 0, true));
  }

  @Test
  void anOutdatedServerChangesNothingButAnotherClusterDoes() {
    register("web");
    Snapshot older = state;
    register("web", "new");
    poller.add(WEB, 0);
    var _ = exchange(0, state, 1, 0);
    CachedTopic.Content before = content(WEB);
    assertEquals(List.of(), exchange(10 * SECOND, older, 1, -60 * SECOND).changed());
    assertSame(before, content(WEB));
    assertEquals(List.of(WEB), exchange(20 * SECOND, older, 2, 0).changed());
    assertEquals(1, content(WEB).version().index());
  }

  @Test
  void anOlderContentCountsIfALeaderHasConfirmedItAfterThePoll() {
    register("web");
    Snapshot backup = state;
    register("web", "lost");
    poller.add(WEB, 0);
    var _ = exchange(0, state, 1, 0);

    assertEquals(List.of(WEB), exchange(10 * SECOND, backup, 1, SECOND).changed());
    var _ = exchange(20 * SECOND, backup, 1, 0);
    assertEquals(new Version(1, 1), content(WEB).version());
  }

  @Test
  void afterAnOutageAnotherDatacenterSendsOnlyAContentThatDiffersAtTheSameVersion() {
    register("web", "lost");
    poller.add(WEB, 0);
    var _ = exchange(0, state, 1, 0);
    register("db");
    var _ = poller.failed(poll(SECOND), "no path", SECOND);
    assertEquals(List.of(), exchange(10 * SECOND, state, 1, 0).changed());
    Poll next = poll(11 * SECOND);
    assertEquals(0, next.topics().getFirst().digest(), "one comparison is enough");

    var _ = poller.failed(next, "no path", 11 * SECOND);
    state = Snapshot.EMPTY;
    register("web", "new");
    assertEquals(List.of(WEB), exchange(20 * SECOND, state, 1, 0).changed());
    assertEquals(1, cache.reverts(), "client agents get another epoch");
  }

  @Test
  void aClientAgentTakesAnotherContentAtTheSameVersionForARevert() {
    TopicCache local = new TopicCache(Scope.LOCAL);
    Poller polls = new Poller(local);
    polls.add(WEB, 0);
    for (int history = 0; history < 2; history++) {
      state = Snapshot.EMPTY;
      register("web", "history" + history);
      local.verify();
      Poll poll = Objects.requireNonNull(polls.nextPoll(history * SECOND));
      var _ =
          polls.answered(
              poll, Objects.requireNonNull(answer(poll, state, 1, 0, false)), history * SECOND);

      // Watches and encoded answers would miss a change without a higher index.
      assertEquals(history, local.reverts());
    }
  }

  @Test
  void aNewTopicReplacesAWaitingPollButNotOneThatFetches() {
    poller.add(WEB, 0);
    Poll first = poll(0);
    poller.add(DB, 0);
    assertNull(poller.nextPoll(0));
    var _ = poller.answered(first, Objects.requireNonNull(answer(first, state, 1, 0, true)), 0);
    var _ = exchange(0, state, 1, 0);
    Poll waiting = poll(SECOND);
    poller.add(new Topic.Nodes(), SECOND);
    assertEquals(3, poll(SECOND).topics().size());
    assertEquals(TopicCache.Outcome.NOTHING, poller.failed(waiting, "cancelled", SECOND));
  }

  @Test
  void aFailureKeepsContentsAndEndsTheWaitForOthers() {
    poller.add(WEB, 0);
    var _ = exchange(0, state, 1, 0);
    poller.add(DB, SECOND);
    assertEquals(Map.of(DB, "no path"), poller.failed(poll(SECOND), "no path", SECOND).removed());
    assertEquals(Set.of(WEB), cache.topics());
    assertEquals(SECOND + Scope.REMOTE.retryNanos, poller.wakeAt(SECOND));
  }

  @Test
  void aFullAnswerPostponesTopicsAndEachGetsItsTurn() {
    String third = "x".repeat(Scope.REMOTE.maxAnswerBytes / 3);
    register("web", third, third);
    register("db", third, third);
    register("huge", third, third, third, third);
    Topic.Subscribable huge = new Topic.OfService("huge");
    List.of(huge, WEB, DB).forEach(each -> poller.add(each, 0));
    assertEquals(
        new TopicCache.Outcome(
            List.of(WEB), Map.of(huge, Scope.REMOTE.tooLarge()), List.of(huge), Map.of()),
        exchange(0, state, 1, 0));
    register("web", third, third, "again");
    assertEquals(List.of(DB), exchange(SECOND, state, 1, 0).changed());
    assertEquals(0, content(WEB).currentAt());
  }

  @Test
  void inventedNamesDisplaceNoOthersAndNothingExpiresWhileTheLineIsCut() {
    register("web");
    poller.add(WEB, 0);
    var _ = exchange(0, state, 1, 0);
    for (int i = 0; !cache.isFull(); i++) {
      poller.add(new Topic.OfService("invented" + i), SECOND);
    }
    var _ = cache.evict(2 * TopicCache.KEEP_NANOS, false);
    assertEquals(Scope.REMOTE.maxUnknown, cache.topics().size());
    assertNotNull(cache.find(WEB));
    var _ = cache.evict(2 * TopicCache.KEEP_NANOS, true);
    assertEquals(Set.of(), cache.topics());
  }
}
