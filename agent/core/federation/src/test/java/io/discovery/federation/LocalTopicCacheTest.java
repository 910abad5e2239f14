package io.discovery.federation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import io.discovery.catalog.registry.Service;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The topics of a client agent's own datacenter. */
class LocalTopicCacheTest {
  private static final long CLUSTER = 1;
  private static final Topic.Subscribable OWN = new Topic.OfNode("here");
  private static final long LATER = TopicCache.KEEP_NANOS + 1;

  private final TopicCache cache = new TopicCache(Scope.LOCAL);
  private Snapshot whole = Snapshot.EMPTY;

  private static Topic.Subscribable service(String name) {
    return new Topic.OfService(name);
  }

  private void register(String name) {
    whole = Samples.after(whole, Samples.register("n", "10.0.0.1", Service.of(name, name, 80)));
  }

  /** Adds a topic and its content. */
  private CachedTopic follow(Topic.Subscribable topic, long now) {
    new Poller(cache).add(topic, now);
    CachedTopic added = Objects.requireNonNull(cache.find(topic));
    take(added, whole, CLUSTER);
    return added;
  }

  private void take(CachedTopic cached, Snapshot from, long cluster) {
    Version version = new Version(cluster, TopicView.mark(from, cached.topic));
    answer(
        cached,
        new Update.Changed(
            version, Publisher.encode(TopicView.of(from, cached.topic), Scope.LOCAL), 0));
  }

  private void answer(CachedTopic cached, Update update) {
    Poller poller = cached.poller;
    poller.restart();
    var _ = poller.answered(Objects.requireNonNull(poller.nextPoll(0)), List.of(update), 0);
  }

  private Set<Topic> evict(long now, boolean reachable) {
    return cache.evict(now, reachable).removed().keySet();
  }

  private static CachedTopic.Content content(CachedTopic cached) {
    return Objects.requireNonNull(cached.peek());
  }

  private static long indexOf(CachedTopic cached) {
    return content(cached).view().indexOf(cached.topic);
  }

  @Test
  void onlyUnusedTopicsAreRemoved() {
    register("web");
    register("db");
    cache.pin(OWN);
    follow(OWN, 0);
    CachedTopic web = follow(service("web"), 0);
    follow(service("db"), 0);
    assertEquals(Set.of(), evict(1, true));

    assertNotNull(web.read());
    assertEquals(Set.of(service("db")), evict(LATER + 1, true));
    assertNotNull(cache.find(OWN), "an agent always keeps its own node");
    assertNull(cache.find(service("db")));
  }

  @Test
  void unusedTopicsAreKeptWhileNoServerIsReached() {
    register("web");
    follow(service("web"), 0);
    assertEquals(Set.of(), evict(1, false));
    assertEquals(Set.of(), evict(LATER * 9, false));
    assertEquals(1, evict(LATER * 9, true).size());
  }

  @Test
  void missingNamesAreRemovedSoonAndDisplaceNoOthers() {
    register("web");
    follow(service("web"), 0);
    for (int i = 0; i < 3 * Scope.LOCAL.maxUnknown; i++) {
      Topic.Subscribable nobody = new Topic.OfAddress("10.1." + i / 250 + "." + i % 250);
      follow(i % 2 == 0 ? service("made-up-" + i) : nobody, i);
    }
    evict(1_000, true);
    assertEquals(Scope.LOCAL.maxUnknown, cache.topics().size());
    assertNull(cache.find(service("made-up-0")), "the oldest topic is removed first");

    evict(1_001 + TopicCache.KEEP_UNKNOWN_NANOS, true);
    assertEquals(Set.of(service("web")), cache.topics());
  }

  @Test
  void beyondTheSizeLimitTheLeastRecentlyUsedTopicIsRemoved() {
    for (int i = 0; i < 4; i++) {
      register("s" + i);
      follow(service("s" + i), i).bytes = (int) (Scope.LOCAL.maxBytes / 3);
    }
    assertEquals(Set.of(service("s0")), evict(10, true));
    assertEquals(Set.of(), evict(11, true));
  }

  @Test
  void olderContentIsIgnored() {
    register("web");
    Snapshot old = whole;
    register("web");
    CachedTopic web = follow(service("web"), 0);
    CachedTopic.Content known = content(web);

    take(web, old, CLUSTER);
    assertSame(known, content(web));

    take(web, old, 2);
    assertEquals(1, content(web).version().index(), "the versions of another cluster start again");
  }

  @Test
  void anInvalidatedContentIsUsedUntilTheSameVersionReplacesIt() {
    register("web");
    CachedTopic web = follow(service("web"), 0);
    Snapshot before = content(web).view();
    cache.invalidate();
    assertSame(before, content(web).view());

    take(web, whole, CLUSTER);
    assertNotSame(before, content(web).view());
    assertEquals(before.index(), content(web).view().index());
  }

  @Test
  void indexesDoNotDecreaseIfTheClusterIsReplaced() {
    for (int i = 0; i < 50; i++) {
      register("web");
    }
    CachedTopic web = follow(service("web"), 0);
    CachedTopic db = follow(service("db"), 0);
    long before = indexOf(web);

    whole = Snapshot.EMPTY;
    register("web");
    take(web, whole, 2);
    assertTrue(indexOf(web) > before, before + " " + indexOf(web));

    long then = indexOf(web);
    register("web");
    take(web, whole, 2);
    assertTrue(indexOf(web) >= then);
    assertEquals(53, cache.toLocalIndex(2));

    answer(db, new Update.Unchanged(0, 7));
    assertEquals(50, content(db).view().index(), "the content belongs to the previous cluster");
  }

  @Test
  void aRevertOfOneTopicReplacesAllWithRisingIndexes() {
    register("web");
    Snapshot backup = whole;
    register("db");
    CachedTopic web = follow(service("web"), 0);
    CachedTopic db = follow(service("db"), 0);
    long before = indexOf(db);

    answer(db, new Update.Changed(new Version(CLUSTER, 1).reverted(), new byte[0], 1));
    assertTrue(db.exists(), "the old content stays until the next answer");
    take(web, backup, CLUSTER);
    take(db, backup, CLUSTER);
    assertFalse(db.exists());
    assertTrue(indexOf(web) > before && indexOf(db) > before);
  }

  @Test
  void aServiceMissingInANewClusterIsAChange() {
    register("web");
    CachedTopic web = follow(service("web"), 0);
    long before = indexOf(web);
    take(web, Snapshot.EMPTY, 2);
    assertTrue(indexOf(web) > before, before + " " + indexOf(web));
  }

  @Test
  void contentCanBeValidAtALaterIndex() {
    register("web");
    CachedTopic web = follow(service("web"), 0);
    answer(web, new Update.Unchanged(0, 77));
    answer(web, new Update.Unchanged(0, 7));
    assertEquals(77, content(web).view().index());
    assertTrue(web.exists());
  }

  @Test
  void aConfirmationReplacesAWaitingPollAndDelaysNoChange() {
    Poller poller = new Poller(cache);
    poller.add(OWN, 0);
    List<Update> unchanged = List.of(new Update.Unchanged(0, 0));
    var _ = poller.answered(Objects.requireNonNull(poller.nextPoll(0)), unchanged, 0);
    assertFalse(Objects.requireNonNull(poller.nextPoll(0)).atOnce());

    poller.confirm();
    Poll confirmation = Objects.requireNonNull(poller.nextPoll(1));
    assertTrue(confirmation.atOnce());
    var _ = poller.answered(confirmation, unchanged, 2);
    assertNotNull(poller.nextPoll(2));
  }
}
