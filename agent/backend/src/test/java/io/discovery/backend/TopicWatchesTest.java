package io.discovery.backend;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.PendingRestore;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.codec.StateStream;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TopicWatchesTest {
  private final TopicWatches watches = new TopicWatches();
  private final List<String> woken = new ArrayList<>();
  private Snapshot now = Snapshot.EMPTY;

  private void put(String key) {
    apply(new Command.KvPut(key, new byte[] {(byte) now.index()}, 0, OptionalLong.empty()));
  }

  private void apply(Command command) {
    ApplyResult applied = Apply.apply(now, now.index() + 1, 0, command);
    now = applied.next();
    watches.wake(applied.changed(), now);
  }

  private CatalogAccess.Watch watch(Topic topic, long index, String name) {
    return watches.add(topic, index, () -> woken.add(name), () -> now);
  }

  @Test
  void aWatchIsWokenOnceByTheFirstNewIndexOfItsTopic() {
    watch(new Topic.Key("a"), 1, "a");
    put("b");
    assertEquals(List.of(), woken);
    put("a");
    put("a");
    assertEquals(List.of("a"), woken);
  }

  @Test
  void aWatchWithAnOldIndexIsWokenAtOnce() {
    put("a");
    put("a");
    watch(new Topic.Key("a"), 1, "late");
    assertEquals(List.of("late"), woken);
  }

  @Test
  void aWatchIsNotWokenByAnIndexThatItHasSeen() {
    watch(new Topic.Key("a"), 1, "seen");
    put("a");
    assertEquals(List.of(), woken);
    put("a");
    assertEquals(List.of("seen"), woken);
  }

  @Test
  void aWatchOnAPrefixIsWokenByKeysBelowIt() {
    watch(new Topic.KeyPrefix("app/"), 1, "app");
    watch(new Topic.KeyPrefix("other/"), 1, "other");
    put("x");
    put("app/one");
    assertEquals(List.of("app"), woken);
  }

  @Test
  void aRestoreWakesAllWatches() {
    watch(new Topic.Key("a"), 1, "key");
    watch(new Topic.KeyPrefix("b/"), 1, "prefix");
    watch(new Topic.OfService("web"), 1, "service");
    watch(new Topic.Nodes(), 1, "nodes");
    String id = "r";
    String digest = PendingRestore.initialDigest(id);
    apply(new Command.RestoreBegin(id));
    byte[] state = StateStream.encode(Snapshot.EMPTY).next();
    apply(new Command.RestorePart(id, 0, state));
    assertEquals(List.of(), woken);
    apply(new Command.RestoreEnd(id, 1, PendingRestore.digest(digest, state)));
    assertEquals(Set.of("key", "prefix", "service", "nodes"), Set.copyOf(woken));
    assertEquals(4, woken.size());
  }

  @Test
  void aCancelledWatchIsNotWoken() {
    watch(new Topic.Key("a"), 0, "gone").cancel();
    watch(new Topic.Key("b"), 1, "gone").cancel();
    put("x");
    put("b");
    assertEquals(List.of("gone"), woken, "the first was past its index when it was added");
  }
}
