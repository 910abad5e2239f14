package io.discovery.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A reader finds no trace of a hidden entry, and learns whether the result is incomplete. */
class FilteredStateTest {
  private final History history = new History();

  @BeforeEach
  void twoNodes() {
    for (String node : List.of("n1", "n2")) {
      history.apply(
          History.register(
              node,
              Service.of("w", "web", 80),
              History.check("http", "w", CheckStatus.PASSING),
              History.check("disk", "", CheckStatus.PASSING)));
      history.apply(new Command.SessionCreate(History.session("of-" + node, node)));
      history.apply(History.acquire("k/" + node, "of-" + node));
    }
    Service db = Samples.at("192.0.2.1", Service.of("d", "db", 1));
    history.apply(History.register("n1", db, History.check("sql", "d", CheckStatus.PASSING)));
  }

  private FilteredState hiding(Resource resource, String hidden, Topic topic) {
    return FilteredState.of(
        history.now(), topic, (kind, name) -> kind != resource || !name.equals(hidden));
  }

  static List<Topic> topicsWithDb() {
    return List.of(
        new Topic.Checks(),
        new Topic.Everything(),
        new Topic.OfNode("n1"),
        new Topic.Remote("rome", new Topic.OfNode("n1")));
  }

  @ParameterizedTest
  @MethodSource("topicsWithDb")
  void aHiddenServiceHidesItsChecksAndItsAddress(Topic topic) {
    FilteredState seen = hiding(Resource.SERVICE, "db", topic);
    Registry registry = seen.snapshot().registry();
    assertTrue(seen.filtered());
    assertEquals(Set.of("w"), registry.node("n1").orElseThrow().services().keySet());
    assertEquals(Set.of("http", "disk"), registry.node("n1").orElseThrow().checks().keySet());
    assertTrue(registry.service("db").isEmpty());
    assertNull(registry.serviceAt("192.0.2.1"));
    assertEquals(KvStore.EMPTY, seen.snapshot().kv());
  }

  @Test
  void aHiddenNodeHidesItsInstancesAndServicesThatRunOnlyThere() {
    FilteredState seen = hiding(Resource.NODE, "n1", new Topic.Checks());
    Registry registry = seen.snapshot().registry();
    assertTrue(seen.filtered());
    assertEquals(Set.of("n2"), registry.nodes().keySet());
    assertEquals(Set.of("web"), registry.services().keySet());
    assertEquals(1, registry.instances("web").size());
    assertEquals("n2", Objects.requireNonNull(registry.nodeAt("127.0.0.1")).value().name());
  }

  @Test
  void hiddenEntriesOfOtherTopicsDoNotMarkAResultAsFiltered() {
    FilteredState seen = hiding(Resource.SERVICE, "db", new Topic.OfService("web"));
    assertFalse(seen.filtered());
    assertEquals(
        history.now().registry().instances("web"), seen.snapshot().registry().instances("web"));
  }

  @Test
  void keysAreFilteredByName() {
    FilteredState seen = hiding(Resource.KEY, "k/n1", new Topic.KeyPrefix("k/"));
    assertEquals(Set.of("k/n2"), seen.snapshot().kv().entries().keySet());
    assertTrue(seen.filtered());
    assertTrue(hiding(Resource.KEY, "k/n1", new Topic.Key("k/n1")).filtered());
    assertFalse(hiding(Resource.KEY, "k/n1", new Topic.Key("k/n2")).filtered());
  }

  @Test
  void sessionsAreFilteredByTheirNode() {
    FilteredState seen = hiding(Resource.SESSION, "n1", new Topic.AllSessions());
    assertEquals(Set.of("of-n2"), seen.snapshot().sessions().all().keySet());
    assertTrue(seen.filtered());
    assertTrue(hiding(Resource.SESSION, "n1", new Topic.OfSession("of-n1")).filtered());
    assertFalse(hiding(Resource.SESSION, "n1", new Topic.SessionsOf("n2")).filtered());
  }

  @Test
  void topicsThatCannotBeFilteredShowNothing() {
    Snapshot empty = Snapshot.EMPTY.at(history.now().index(), history.now().clusterTime());
    for (Topic topic :
        List.of(
            new Topic.Leader(),
            new Topic.Acls(),
            new Topic.Queries(),
            (Topic.OfPart) Snapshot::index)) {
      assertEquals(new FilteredState(empty, true), hiding(Resource.NODE, "n2", topic));
    }
  }
}
