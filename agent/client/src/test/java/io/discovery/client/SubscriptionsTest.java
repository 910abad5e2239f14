package io.discovery.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Apply;
import io.discovery.catalog.Command;
import io.discovery.catalog.Node;
import io.discovery.catalog.Service;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SubscriptionsTest {
  private static final UUID CLUSTER = new UUID(0, 1);
  private static final Topic OWN = new Topic.OfNode("here");
  private static final long LATER = Subscriptions.KEEP_NANOS + 1;

  private final Subscriptions subscriptions = new Subscriptions(OWN);
  private Snapshot whole = Snapshot.EMPTY;

  private static Topic service(String name) {
    return new Topic.OfService(name);
  }

  private void register(String name) {
    Node node = new Node("n", "", "10.0.0.1", new TreeMap<>(), new TreeMap<>());
    Command command =
        new Command.Register(node, false, List.of(Service.of(name, name, 80)), List.of());
    whole = Apply.apply(whole, whole.index() + 1, 0, command).next();
  }

  /** Adds a subscription and its content. */
  private Subscription follow(Topic topic, long now, int bytes) {
    Subscription added = subscriptions.add(topic, now);
    take(added, bytes);
    return added;
  }

  private void take(Subscription subscription, int bytes) {
    subscriptions.take(
        subscription,
        TopicView.of(whole, subscription.topic),
        CLUSTER,
        TopicView.mark(whole, subscription.topic),
        bytes);
  }

  @Test
  void onlyUnusedTopicsAreRemoved() {
    register("web");
    register("db");
    follow(OWN, 0, 10);
    follow(service("web"), 0, 10);
    follow(service("db"), 0, 10);
    assertEquals(List.of(), subscriptions.evict(1, true));
    Subscription web = subscriptions.find(service("web"));
    assertNotNull(web);
    web.use();
    List<Subscription> removed = subscriptions.evict(LATER + 1, true);
    assertEquals(List.of(service("db")), removed.stream().map(each -> each.topic).toList());
    assertNotNull(subscriptions.find(OWN), "an agent always keeps its own node");
    assertNull(subscriptions.find(service("db")));
  }

  @Test
  void unusedTopicsAreKeptWhileNoServerIsReached() {
    register("web");
    follow(service("web"), 0, 10);
    assertEquals(List.of(), subscriptions.evict(1, false));
    assertEquals(List.of(), subscriptions.evict(LATER * 9, false));
    assertEquals(1, subscriptions.evict(LATER * 9, true).size());
  }

  @Test
  void missingNamesAreRemovedSoonAndDisplaceNoOthers() {
    register("web");
    follow(service("web"), 0, 10);
    for (int i = 0; i < 3 * Subscriptions.MAX_UNKNOWN; i++) {
      Topic nobody = new Topic.OfAddress("10.1." + i / 250 + "." + i % 250);
      follow(i % 2 == 0 ? service("made-up-" + i) : nobody, i, 10);
    }
    subscriptions.evict(1_000, true);
    assertEquals(1 + Subscriptions.MAX_UNKNOWN, subscriptions.all().size());
    assertNull(subscriptions.find(service("made-up-0")), "the oldest topic is removed first");
    subscriptions.evict(1_001 + Subscriptions.KEEP_UNKNOWN_NANOS, true);
    assertEquals(
        List.of(service("web")), subscriptions.all().stream().map(each -> each.topic).toList());
  }

  @Test
  void beyondTheSizeLimitTheLeastRecentlyUsedTopicIsRemoved() {
    for (int i = 0; i < 4; i++) {
      register("s" + i);
      follow(service("s" + i), i, (int) (Subscriptions.MAX_BYTES / 3));
    }
    subscriptions.evict(10, true);
    subscriptions.evict(11, true);
    assertEquals(3, subscriptions.all().size());
  }

  @Test
  void olderContentIsIgnored() {
    register("web");
    Snapshot old = TopicView.of(whole, service("web"));
    long oldMark = TopicView.mark(whole, service("web"));
    register("web");
    Subscription web = follow(service("web"), 0, 10);
    Snapshot known = web.snapshot();
    subscriptions.take(web, old, CLUSTER, oldMark, 10);
    assertEquals(known, web.snapshot());
    subscriptions.take(web, old, new UUID(0, 2), oldMark, 10);
    assertEquals(1, web.mark, "the versions of another cluster start again");
  }

  @Test
  void indexesDoNotDecreaseIfTheClusterIsReplaced() {
    for (int i = 0; i < 50; i++) {
      register("web");
    }
    Subscription web = follow(service("web"), 0, 10);
    Subscription db = follow(service("db"), 0, 10);
    long before = indexOf(web);
    whole = Snapshot.EMPTY;
    register("web");
    subscriptions.take(web, TopicView.of(whole, web.topic), new UUID(0, 2), 1, 10);
    assertTrue(indexOf(web) > before, before + " " + indexOf(web));
    long then = indexOf(web);
    register("web");
    subscriptions.take(web, TopicView.of(whole, web.topic), new UUID(0, 2), 2, 10);
    assertTrue(indexOf(web) >= then);
    assertEquals(53, subscriptions.toLocalIndex(2));
    subscriptions.validAt(db, 7);
    assertEquals(
        50,
        db.snapshot() == null ? -1 : db.snapshot().index(),
        "the content belongs to the previous cluster");
  }

  @Test
  void aServiceMissingInANewClusterIsAChange() {
    register("web");
    Subscription web = follow(service("web"), 0, 10);
    long before = indexOf(web);
    subscriptions.take(web, TopicView.of(Snapshot.EMPTY, web.topic), new UUID(0, 2), 1, 10);
    assertTrue(indexOf(web) > before, before + " " + indexOf(web));
  }

  private static long indexOf(Subscription subscription) {
    Snapshot snapshot = subscription.snapshot();
    return snapshot == null ? -1 : snapshot.indexOf(subscription.topic);
  }

  @Test
  void contentCanBeValidAtALaterIndex() {
    register("web");
    Subscription web = follow(service("web"), 0, 10);
    subscriptions.validAt(web, 77);
    subscriptions.validAt(web, 7);
    Snapshot snapshot = web.snapshot();
    assertNotNull(snapshot);
    assertEquals(77, snapshot.index());
    assertTrue(web.exists());
  }
}
