package io.discovery.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.dns.wire.WireName;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Message;
import org.xbill.DNS.Type;

/** Cached answers are compared with those that dnsjava encodes, over random histories. */
class OracleTest {
  private static final List<String> SERVICES = List.of("web", "db", "Consul", "x-puppet");
  private static final List<String> NODES =
      List.of("n1", "N2.example.lan", "n3", "bad..node", "\u00fcber", "n6");
  private static final List<String> ADDRESSES =
      List.of("10.0.0.1", "10.0.0.2", "fd00::1", "web.service.consul", "www.example.org", "");
  private static final List<String> TAGS = List.of("blue", "v1.2", "Green");
  private static final List<String> NAMES =
      List.of(
          "web.service.consul.",
          "WEB.service.HOME.discovery.",
          "blue.web.service.consul.",
          "v1.2.db.service.consul.",
          "_web._tcp.consul.",
          "_db._green.service.discovery.",
          "consul.service.consul.",
          "n1.node.consul.",
          "n2.example.lan.node.home.discovery.",
          "lan.node.consul.",
          "0a000001.addr.consul.",
          "consul.",
          "ns.discovery.",
          "service.consul.",
          "none.service.consul.",
          "1.0.0.10.in-addr.arpa.",
          "2.0.0.10.in-addr.arpa.",
          "1.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.D.F.ip6.arpa.",
          "example.org.");
  private static final int[] TYPES = {
    Type.A,
    Type.AAAA,
    Type.SRV,
    Type.ANY,
    Type.SOA,
    Type.NS,
    Type.TXT,
    Type.CNAME,
    Type.MX,
    Type.PTR
  };

  private final DnsSettings settings = DnsSettings.of("home");
  private final DnsClient client = new DnsClient(settings);
  private final CatalogResolver resolver = new CatalogResolver(settings);

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void cachedAnswersEqualThoseOfDnsjava(long seed) {
    Random random = new Random(seed);
    TestCatalog cluster = new TestCatalog();
    for (int step = 0; step < 150; step++) {
      change(cluster, random);
      for (int i = 0; i < 25; i++) {
        String name = pick(NAMES, random);
        int type = TYPES[random.nextInt(TYPES.length)];
        compare(cluster, name, type, "seed " + seed + " step " + step + " " + name);
      }
    }
  }

  private void compare(TestCatalog cluster, String name, int type, String where) {
    Message query = DnsClient.query(name, type);
    Message actual = client.ask(cluster.registry(), query, Transport.TCP);
    Answer answer =
        resolver.answer(
            WireName.copyOf(wire(query), 0, wire(query).length),
            type,
            new Lookup(_ -> cluster.registry()));
    Message oracle = DnsjavaEncoder.message(query, answer);

    assertEquals(oracle.getRcode(), actual.getRcode(), where);
    boolean whole = answer.take() == answer.choices().size();
    for (int section = 1; section <= 3; section++) {
      List<String> expected = lines(oracle, section);
      List<String> found = lines(actual, section);
      if (whole) {
        assertEquals(expected, found, where);
      } else {
        assertTrue(expected.containsAll(found), where);
      }
    }
  }

  /** Compressed names have the letter case of the question, so names are compared in lower case. */
  private static List<String> lines(Message message, int section) {
    return DnsClient.section(message, section).stream()
        .map(l -> l.toLowerCase(Locale.ROOT))
        .toList();
  }

  private static byte[] wire(Message query) {
    return query.getQuestion().getName().toWireCanonical();
  }

  private static void change(TestCatalog cluster, Random random) {
    String node = pick(NODES, random);
    String service = pick(SERVICES, random);
    switch (random.nextInt(8)) {
      case 0 -> cluster.node(node, pick(ADDRESSES, random), Map.of("k", "v" + random.nextInt(3)));
      case 1 -> cluster.instance(node, pick(ADDRESSES, random), service, 80, pick(TAGS, random));
      case 2 ->
          cluster
              .node(node, "10.0.0." + random.nextInt(9))
              .service(node, TestCatalog.at(pick(ADDRESSES, random), service, random.nextInt(3)));
      case 3 -> {
        Service two = Service.of("second", service, random.nextInt(65_536), pick(TAGS, random));
        cluster.node(node, pick(ADDRESSES, random)).service(node, two);
      }
      case 4 -> cluster.node(node, "10.0.0.1").check(node, "", pick(STATES, random));
      case 5 ->
          cluster
              .instance(node, "10.0.0.7", service, 80)
              .check(node, service, pick(STATES, random));
      case 6 -> cluster.withoutService(node, service);
      default -> {
        if (random.nextInt(3) == 0) {
          cluster.withoutNode(node);
        } else {
          cluster.put("k" + random.nextInt(3));
        }
      }
    }
  }

  private static final List<CheckStatus> STATES = List.of(CheckStatus.values());

  private static <T> T pick(List<T> list, Random random) {
    return list.get(random.nextInt(list.size()));
  }

  /** Damaged and random messages: nothing is thrown, and every answer is a valid message. */
  @ParameterizedTest
  @ValueSource(longs = {11, 12, 13})
  void damagedQueriesGetAValidMessageOrNone(long seed) {
    Random random = new Random(seed);
    TestCatalog cluster = new TestCatalog();
    for (int i = 0; i < 60; i++) {
      change(cluster, random);
    }
    for (int i = 0; i < 20_000; i++) {
      byte[] bytes = invented(random);
      Transport transport = random.nextBoolean() ? Transport.UDP : Transport.TCP;
      byte[] answer = client.raw(cluster.registry(), bytes, transport);
      if (answer.length > 0) {
        Message message = DnsClient.parsed(answer);
        assertEquals(((bytes[0] & 0xFF) << 8) | (bytes[1] & 0xFF), message.getHeader().getID());
      }
    }
  }

  private static byte[] invented(Random random) {
    if (random.nextInt(4) == 0) {
      byte[] noise = new byte[random.nextInt(80)];
      random.nextBytes(noise);
      return noise;
    }
    int type = TYPES[random.nextInt(TYPES.length)];
    byte[] bytes = DnsClient.query(pick(NAMES, random), type, random.nextInt(65_536)).toWire();
    for (int flips = random.nextInt(4); flips > 0; flips--) {
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
    }
    return random.nextInt(5) == 0 ? Arrays.copyOf(bytes, random.nextInt(bytes.length + 8)) : bytes;
  }

  @Test
  void theOracleEncodesAnswersByItself() {
    TestCatalog cluster = new TestCatalog().instance("n1", "10.0.0.1", "web", 80);
    Message query = DnsClient.query("web.service.consul.", Type.SRV);
    Answer answer =
        resolver.answer(
            WireName.copyOf(wire(query), 0, wire(query).length),
            Type.SRV,
            new Lookup(_ -> cluster.registry()));
    assertEquals(
        List.of("web.service.consul. SRV 1 1 80 n1.node.home.consul."),
        DnsClient.section(DnsjavaEncoder.message(query, answer), 1));
  }
}
