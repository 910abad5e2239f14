package io.discovery.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.codec.StateStream;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.ServiceEntry;
import io.discovery.catalog.values.Versioned;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TopicViewTest {
  private static final List<Topic> TOPICS =
      List.of(
          new Topic.OfService("web"),
          new Topic.OfService("db"),
          new Topic.OfNode("n1"),
          new Topic.OfNode("n2"),
          new Topic.OfNode("none"),
          new Topic.OfAddress("127.0.0.1"),
          new Topic.OfAddress("10.0.0.1"),
          new Topic.Nodes(),
          new Topic.Services());

  /** The view as an agent receives it from a server. */
  private static Snapshot received(Snapshot view) {
    StateStream.Decoder decoder = new StateStream.Decoder(Parts.NONE);
    StateStream.encode(view).forEachRemaining(piece -> decoder.accept(piece, 0, piece.length));
    return decoder.finish();
  }

  @Test
  void aViewHasTheSameContentForItsTopicAsTheWholeSnapshot() {
    Random random = new Random(7);
    History history = new History();
    for (int i = 0; i < 2_000; i++) {
      Snapshot whole = history.apply(History.random(random)).next();
      for (Topic topic : TOPICS) {
        Snapshot part = received(TopicView.of(whole, topic));
        assertEquals(whole.indexOf(topic), part.indexOf(topic), () -> "index of " + topic);
        switch (topic) {
          case Topic.OfService service ->
              assertEquals(
                  whole.registry().instances(service.name()),
                  part.registry().instances(service.name()));
          case Topic.OfNode node ->
              assertEquals(whole.registry().node(node.name()), part.registry().node(node.name()));
          case Topic.OfAddress at -> {
            Versioned<Node> node = whole.registry().nodeAt(at.address());
            assertEquals(node, part.registry().nodeAt(at.address()));
            if (node == null) {
              assertEquals(
                  whole.registry().serviceAt(at.address()),
                  part.registry().serviceAt(at.address()));
            }
          }
          default ->
              assertEquals(whole.registry().nodes().keySet(), part.registry().nodes().keySet());
        }
      }
    }
  }

  @Test
  void anAgentThatFetchesAViewOnlyWhenItsMarkRisesMissesNoChange() {
    Random random = new Random(8);
    History history = new History();
    Map<Topic, Snapshot> seen = new HashMap<>();
    Map<Topic, Long> marks = new HashMap<>();
    for (int i = 0; i < 2_000; i++) {
      Snapshot whole = history.apply(History.random(random)).next();
      for (Topic topic : TOPICS) {
        long mark = TopicView.mark(whole, topic);
        long before = marks.getOrDefault(topic, 0L);
        assertTrue(mark >= before, () -> "the mark of " + topic + " went back");
        if (mark > before) {
          marks.put(topic, mark);
          seen.put(topic, TopicView.of(whole, topic));
        }
        Registry known = seen.getOrDefault(topic, Snapshot.EMPTY).registry();
        Registry now = TopicView.of(whole, topic).registry();
        if (topic instanceof Topic.Services) {
          assertEquals(tags(now), tags(known));
        } else {
          assertEquals(now.nodes(), known.nodes(), () -> "nodes of " + topic);
          assertEquals(now.services(), known.services(), () -> "services of " + topic);
        }
      }
    }
  }

  /** The tags of all instances, which the list of services contains. */
  private static Map<String, List<List<String>>> tags(Registry registry) {
    Map<String, List<List<String>>> tags = new HashMap<>();
    for (ServiceEntry each : registry.services().values()) {
      tags.put(
          each.name(),
          registry.instances(each.name()).stream()
              .map(instance -> instance.service().value().tags())
              .toList());
    }
    return tags;
  }

  @Test
  void theViewOfAnUnknownNodeContainsANodeBelowItsName() {
    History history = new History();
    Topic above = new Topic.OfNode("example.lan");
    Topic beside = new Topic.OfNode("ample.lan");
    history.apply(
        new Command.Register(
            History.node("pm.example.lan", "10.0.0.1"), false, List.of(), List.of()));
    assertEquals(List.of("pm.example.lan"), names(history.now(), above));
    assertEquals(List.of(), names(history.now(), beside));
    history.apply(new Command.DeregisterNode("pm.example.lan"));
    assertEquals(List.of(), names(history.now(), above));
  }

  private static List<String> names(Snapshot snapshot, Topic topic) {
    return List.copyOf(TopicView.of(snapshot, topic).registry().nodes().keySet());
  }

  @Test
  void aKeyHasNoView() {

    assertThrows(
        IllegalArgumentException.class, () -> TopicView.of(Snapshot.EMPTY, new Topic.Key("a")));
    assertTrue(TOPICS.stream().allMatch(Topic.Subscribable.class::isInstance));
  }
}
