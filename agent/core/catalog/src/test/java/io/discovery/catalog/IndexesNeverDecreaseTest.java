package io.discovery.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.apply.RestoreSource;
import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.Versioned;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Random histories with few names; every property is checked after every command. */
class IndexesNeverDecreaseTest {
  private static final int SEEDS = 400;
  private static final int COMMANDS = 120;
  private static final List<Topic> TOPICS =
      List.of(
          new Topic.Nodes(),
          new Topic.Services(),
          new Topic.Checks(),
          new Topic.OfNode("n1"),
          new Topic.OfNode("n2"),
          new Topic.OfService("web"),
          new Topic.OfService("db"),
          new Topic.OfAddress("127.0.0.1"),
          new Topic.OfAddress("10.0.0.1"),
          new Topic.Key("k"),
          new Topic.Key("k/1"),
          new Topic.KeyPrefix("k/"),
          new Topic.KeyPrefix(""),
          new Topic.AllSessions(),
          new Topic.SessionsOf("n1"),
          new Topic.SessionsOf("n2"),
          new Topic.OfSession("s1"),
          new Topic.OfSession("s2"));

  @Test
  void inARandomHistory() {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      History history = new History();
      for (int i = 0; i < COMMANDS; i++) {
        Snapshot before = history.now();
        ApplyResult applied = history.apply(History.random(random));
        for (Topic topic : TOPICS) {
          check(seed, topic, before, applied);
        }
      }
    }
  }

  @Test
  void duringRestoresOfOwnAndForeignStates() {
    for (int seed = 0; seed < SEEDS / 4; seed++) {
      Random random = new Random(seed);
      History history = new History();
      History other = new History();
      for (int i = 0; i < COMMANDS; i++) {
        other.apply(History.random(random));
        boolean restores = random.nextInt(20) == 0;
        History from = random.nextBoolean() ? history : other;
        Snapshot saved = from.snapshots().get(random.nextInt(from.snapshots().size()));
        Iterator<Command> commands =
            restores
                ? RestoreSource.commands(saved, 20 + random.nextInt(2_000)).iterator()
                : List.of(History.random(random)).iterator();
        KvStore keys = history.now().kv();
        while (commands.hasNext()) {
          Snapshot before = history.now();
          ApplyResult applied = history.apply(commands.next());
          for (Topic topic : TOPICS) {
            check(seed, topic, before, applied);
          }
        }
        if (restores) {
          assertEquals(
              RestoreSource.content(saved), RestoreSource.content(history.now()), "seed " + seed);
          checkLocks(seed, keys, history.now().kv());
        }
      }
    }
  }

  /** A new holder after a restore must have a higher lock index than the holder before it. */
  private static void checkLocks(int seed, KvStore before, KvStore after) {
    for (Versioned<KvEntry> each : before.entries().values()) {
      KvEntry was = each.value();
      KvEntry is = after.get(was.key()).map(Versioned::value).orElse(was);
      boolean newHolder = !is.session().isEmpty() && !is.session().equals(was.session());
      assertTrue(
          is.lockIndex() >= was.lockIndex() + (newHolder ? 1 : 0),
          "seed " + seed + ": lock index of " + was.key() + " went back");
    }
  }

  /**
   * The result for a topic may change only if its index rises and the topic is reported as changed.
   */
  private static void check(int seed, Topic topic, Snapshot before, ApplyResult applied) {
    String where = "seed " + seed + " index " + applied.next().index() + " " + topic;
    long was = before.indexOf(topic);
    long is = applied.next().indexOf(topic);
    assertTrue(is >= was, where + ": index went back from " + was + " to " + is);
    if (!view(topic, before).equals(view(topic, applied.next()))) {
      assertEquals(applied.next().index(), is, where + ": changed without a new index");
      assertTrue(reported(topic, applied), where + ": changed without being reported");
    }
  }

  private static boolean reported(Topic topic, ApplyResult applied) {
    if (applied.changed().contains(new Topic.Everything())) {
      return true;
    }
    return topic instanceof Topic.KeyPrefix prefix
        ? applied.changed().stream()
            .anyMatch(t -> t instanceof Topic.Key k && k.key().startsWith(prefix.prefix()))
        : applied.changed().contains(topic);
  }

  private static Object view(Topic topic, Snapshot s) {
    Registry r = s.registry();
    return switch (topic) {
      case Topic.Remote _ -> throw new IllegalArgumentException("not a topic of this state");
      case Topic.Everything _ -> throw new IllegalArgumentException("no reader sees everything");
      case Topic.Nodes _ -> r.nodes().values().stream().map(NodeEntry::node).toList();
      case Topic.Services _ ->
          r.nodes().values().stream().flatMap(n -> n.services().values().stream()).toList();
      case Topic.Checks _ ->
          r.nodes().values().stream().flatMap(n -> n.checks().values().stream()).toList();
      case Topic.OfNode t -> r.node(t.name()).map(n -> List.of(n.node(), n.services(), n.checks()));
      case Topic.OfBriefService t -> TopicView.of(s, t).registry().instances(t.name());
      case Topic.OfService t -> r.instances(t.name());
      case Topic.OfAddress t -> holders(r, t.address());
      case Topic.Key t -> s.kv().get(t.key());
      case Topic.KeyPrefix t -> s.kv().below(t.prefix());
      case Topic.AllSessions _ -> s.sessions().all();
      case Topic.SessionsOf t -> s.sessions().onNode(t.node());
      case Topic.OfSession t -> s.sessions().get(t.id());
      case Topic.Queries _, Topic.OfQuery _ -> s.queries();
      case Topic.Acls _ -> s.acl();
      case Topic.Expected _ -> s.expected().absences();
      case Topic.OfPart t -> t.indexIn(s);
      case Topic.Leader _ -> s.termStart();
    };
  }

  /** The owners of the address, found by a scan of all nodes. */
  private static List<Object> holders(Registry r, String address) {
    List<Object> nodes = new ArrayList<>();
    List<Object> services = new ArrayList<>();
    for (NodeEntry entry : r.nodes().values()) {
      if (entry.node().value().address().equals(address)) {
        nodes.add(entry.node());
      }
      for (Versioned<Service> service : entry.services().values()) {
        if (service.value().address().equals(address)) {
          services.add(service);
        }
      }
    }
    assertEquals(nodes.isEmpty() ? null : nodes.getFirst(), r.nodeAt(address));
    assertEquals(services.isEmpty() ? null : services.getFirst(), r.serviceAt(address));
    return List.of(nodes, services);
  }

  @Test
  void aDecodedSnapshotEqualsTheEncodedOne() {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      History history = new History();
      for (int i = 0; i < random.nextInt(COMMANDS); i++) {
        history.apply(History.random(random));
      }
      assertEquals(history.now(), History.readBack(history.now()), "seed " + seed);
    }
  }
}
