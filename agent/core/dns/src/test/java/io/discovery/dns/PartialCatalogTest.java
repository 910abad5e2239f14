package io.discovery.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Registry;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Message;
import org.xbill.DNS.Type;

/** An agent that has only the requested topics answers like one that has the whole catalog. */
class PartialCatalogTest {
  /** The topics that an agent follows, each as of its last change. */
  private static final class Followed implements RegistrySource {
    private final Map<Topic, Registry> known = new HashMap<>();
    private final Map<Topic, Long> marks = new HashMap<>();
    private Snapshot whole = Snapshot.EMPTY;

    @Override
    public @Nullable Registry registry(Topic topic) {
      return known.get(topic);
    }

    void fetch(Topic topic) {
      long mark = TopicView.mark(whole, topic);
      if (mark > marks.getOrDefault(topic, 0L)) {
        marks.put(topic, mark);
        known.put(topic, TopicView.of(whole, topic).registry());
      }
    }

    void update(Snapshot next) {
      whole = next;
      List.copyOf(known.keySet()).forEach(this::fetch);
    }
  }

  private static final String[] NAMES = {
    "web.service.consul.",
    "db.service.home.consul.",
    "none.service.discovery.",
    "a.lan.node.consul.",
    "lan.node.consul.",
    "b.node.consul.",
    "consul.",
    "ns.consul.",
    "service.consul.",
    "0a000001.addr.consul.",
    "nonsense.consul.",
    "1.0.0.10.in-addr.arpa.",
    "1.0.1.10.in-addr.arpa.",
    "www.example."
  };

  private static final int[] TYPES = {
    Type.A, Type.AAAA, Type.SRV, Type.ANY, Type.SOA, Type.NS, Type.PTR
  };

  private final DnsResponder partly = new DnsResponder(DnsSettings.of("home"));
  private final Followed followed = new Followed();

  @Test
  void anAgentThatFollowsTopicsAnswersLikeOneWithTheWholeCatalog() {
    Random random = new Random(5);
    TestCatalog cluster = new TestCatalog();
    for (int i = 0; i < 4_000; i++) {
      change(cluster, random);
      followed.update(cluster.snapshot());
      String name = NAMES[random.nextInt(NAMES.length)];
      int type = TYPES[random.nextInt(TYPES.length)];
      Message whole = DnsClient.home().ask(cluster, name, type);
      Message here = answer(DnsClient.query(name, type, 1232));
      assertEquals(content(whole), content(here), () -> name + " " + Type.string(type));
    }
  }

  private static void change(TestCatalog cluster, Random random) {
    String node = pick(random, "a.lan", "b", "c");
    String service = pick(random, "web", "db", "consul");
    switch (random.nextInt(8)) {
      case 0 -> cluster.withoutNode(node);
      case 1, 2 -> cluster.check(known(cluster, node), "", pick(random, CheckStatus.values()));
      case 3 ->
          cluster.service(
              known(cluster, node),
              TestCatalog.at(
                  pick(random, "10.1.0.1", "db.service.consul", "b.node.consul", "x.example"),
                  service,
                  80));
      default ->
          cluster.instance(
              node, pick(random, "10.0.0.1", "10.0.0.2", "web.service.consul"), service, 80);
    }
  }

  private static String known(TestCatalog cluster, String node) {
    if (cluster.registry().node(node).isEmpty()) {
      cluster.node(node, "10.0.0.3");
    }
    return node;
  }

  @SafeVarargs
  private static <T> T pick(Random random, T... from) {
    return from[random.nextInt(from.length)];
  }

  /** Fetches missing topics one after the other, as an agent does. */
  private Message answer(Message query) {
    ByteBuffer out = ByteBuffer.allocate(DnsResponder.MAX_TCP);
    for (int fetched = 0; fetched < 10; fetched++) {
      int length = partly.respond(followed, ByteBuffer.wrap(query.toWire()), out, Transport.UDP, 1);
      if (length != DnsResponder.DEFERRED) {
        return DnsClient.parsed(Arrays.copyOf(out.array(), length));
      }
      followed.fetch(Objects.requireNonNull(partly.awaited()));
    }
    throw new AssertionError("there is always something missing: " + query.getQuestion());
  }

  /**
   * Code and records in any order. Serials are left out, because they change with the whole
   * registry.
   */
  private static List<String> content(Message message) {
    List<String> content = new ArrayList<>();
    for (int section = 1; section <= 3; section++) {
      for (org.xbill.DNS.Record each : message.getSection(section)) {
        content.add(
            each.getType() == Type.SOA
                ? section + " SOA of " + each.getName()
                : section + " " + each);
      }
    }
    content.sort(null);
    content.addFirst(Integer.toString(message.getRcode()));
    return content;
  }

  @Test
  void aTopicThatCannotBeFetchedIsAServerFailureAndNotANameError() {
    byte[] query = DnsClient.query("web.service.consul.", Type.A, 1232).toWire();
    ByteBuffer out = ByteBuffer.allocate(DnsResponder.MAX_UDP);
    assertEquals(
        DnsResponder.DEFERRED,
        partly.respond(followed, ByteBuffer.wrap(query), out, Transport.UDP, 1));
    assertEquals(new Topic.OfService("web"), partly.awaited());
    Message answer = DnsClient.parsed(partly.withoutRecords(query, org.xbill.DNS.Rcode.SERVFAIL));
    assertEquals(org.xbill.DNS.Rcode.SERVFAIL, answer.getRcode());
    assertEquals("web.service.consul.", answer.getQuestion().getName().toString());
  }
}
