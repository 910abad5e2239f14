package io.discovery.dns;

import static io.discovery.dns.DnsClient.query;
import static io.discovery.dns.DnsClient.section;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.dns.PartialAnswer.Missing;
import io.discovery.dns.wire.RecordData;
import io.discovery.dns.wire.ResourceRecord;
import io.discovery.dns.wire.WireName;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/** Addresses that are names, inside and outside the zones. */
class AliasesTest {
  private static final WireName EDGE = name("edge.example.org");

  private final DnsResponder responder = new DnsResponder(DnsSettings.of("home"), true);
  private final TestCatalog cluster = new TestCatalog().node("n", "10.0.0.1");
  private final List<Missing> asked = new ArrayList<>();
  private int addresses = 1;
  private long seed;

  private static WireName name(String text) {
    return Objects.requireNonNull(WireName.of(text));
  }

  /** Every name is an alias of one other, which has the addresses. */
  private List<ResourceRecord> recursor(Missing question) {
    List<ResourceRecord> records = new ArrayList<>();
    records.add(new ResourceRecord(question.name(), 300, new RecordData.Cname(EDGE)));
    for (int i = 1; i <= addresses; i++) {
      String address = (question.type() == Type.A ? "192.0.2." : "2001:db8::") + i;
      records.add(
          new ResourceRecord(EDGE, 300, new RecordData.Address(InetAddress.ofLiteral(address))));
    }
    return records;
  }

  private Message ask(Message query, Transport transport) {
    ByteBuffer out = ByteBuffer.allocate(DnsResponder.MAX_TCP);
    ByteBuffer in = ByteBuffer.wrap(query.toWire());
    asked.clear();
    if (responder.respond(_ -> cluster.registry(), in, out, transport, ++seed) > 0) {
      return DnsClient.parsed(out.array());
    }
    asked.addAll(responder.partial().missing());
    return DnsClient.parsed(responder.partial().complete(this::recursor, seed));
  }

  private Message ask(String name, int type) {
    return ask(query(name, type, 1232), Transport.UDP);
  }

  private static List<String> inOrder(Message message) {
    return message.getSection(1).stream().map(Record::rdataToString).toList();
  }

  private void instance(String id, String service, String address) {
    cluster.service("n", TestCatalog.called(id, TestCatalog.at(address, service, 80)));
  }

  @Test
  void theChainIsFollowedThroughTheZoneToTheAddressOutside() {
    cluster.node("db", "db.example.org");
    instance("1", "db", "db.node.consul");

    Message answer = ask("db.service.consul.", Type.A);
    assertEquals(
        List.of("db.node.consul.", "db.example.org.", "edge.example.org.", "192.0.2.1"),
        inOrder(answer));
    assertEquals(1, answer.getSection(1).getLast().getTTL(), "no longer than the service's");
    assertNotNull(answer.getOPT());
    assertEquals("2001:db8:0:0:0:0:0:1", inOrder(ask("db.node.consul.", Type.AAAA)).getLast());
    assertEquals(4, inOrder(ask("db.node.consul.", Type.ANY)).size());
  }

  @Test
  void otherTypesNeedNoRecursorAndANodeKeepsItsMetadata() {
    cluster.node("db", "db.example.org", Map.of("k", "v"));
    assertEquals(List.of("db.example.org."), inOrder(ask("db.node.consul.", Type.CNAME)));
    assertEquals(List.of(), asked);
    assertEquals(List.of("k=v"), inOrder(ask("db.node.consul.", Type.TXT)));
  }

  @Test
  void onlyTheAliasOfTheMessageIsLookedUp() {
    for (int i = 0; i < 100; i++) {
      instance("i" + i, "db", "db" + i + ".example.org");
    }
    String alias = inOrder(ask("db.service.consul.", Type.A)).getFirst();
    assertEquals(List.of(new Missing(name(alias), Type.A)), asked);

    ask(query("db.service.consul.", Type.SRV), Transport.TCP);
    assertEquals(2 * PartialAnswer.MAX_TARGETS, asked.size());
  }

  @Test
  void theTargetsOfSrvRecordsAreResolvedInTheAdditionalSection() {
    cluster.node("m", "10.0.0.2", Map.of("k", "v"));
    instance("1", "db", "a.example.org");
    instance("2", "db", "b.example.org");
    instance("3", "db", "m.node.consul");

    assertEquals(
        List.of(
            "a.example.org. CNAME edge.example.org.",
            "b.example.org. CNAME edge.example.org.",
            "edge.example.org. A 192.0.2.1",
            "edge.example.org. AAAA 2001:db8:0:0:0:0:0:1",
            "m.node.consul. A 10.0.0.2"),
        section(ask("db.service.consul.", Type.SRV), 3));
  }

  @Test
  void addressesThatDoNotFitTruncateAnAnswerButNotAnSrvRecord() {
    instance("1", "db", "db.example.org");
    addresses = 40;

    Message a = ask(query("db.service.consul.", Type.A), Transport.UDP);
    assertTrue(a.getHeader().getFlag(Flags.TC));
    assertTrue(a.numBytes() <= 512);
    assertEquals(42, inOrder(ask(query("db.service.consul.", Type.A), Transport.TCP)).size());
    Message srv = ask(query("db.service.consul.", Type.SRV), Transport.UDP);
    assertFalse(srv.getHeader().getFlag(Flags.TC));
    assertEquals(List.of(), section(srv, 3));
  }

  @Test
  void theAddressesBehindAnAliasShareTheLoad() {
    addresses = 3;
    instance("out", "out", "db.example.org");
    instance("in", "in", "web.service.consul");
    for (int i = 1; i <= 40; i++) {
      instance("web" + i, "web", "10.0.1." + i);
    }
    Set<String> outside = new HashSet<>();
    Set<String> inside = new HashSet<>();
    for (int i = 0; i < 1_000; i++) {
      outside.add(inOrder(ask("out.service.consul.", Type.A)).get(2));
      inside.add(inOrder(ask("in.service.consul.", Type.A)).get(1));
    }
    assertEquals(3, outside.size());
    assertEquals(40, inside.size());
  }

  @Test
  void namesThatAllReferToEachOtherAreReadOnceForEachStep() {
    int services = 20;
    for (int i = 0; i < services * services; i++) {
      instance("i" + i, "s" + i / services, "s" + i % services + ".service.consul");
    }
    for (int i = 0; i < services; i++) {
      cluster.withoutService("n", "i" + (i * services + i));
    }
    Lookup lookup = new Lookup(_ -> cluster.registry());
    new CatalogResolver(DnsSettings.of("home")).answer(name("s0.service.consul"), Type.A, lookup);
    assertTrue(lookup.parts().size() <= Aliases.MAX_CHAIN * services, lookup.parts().size() + "");
  }

  @Test
  void clientsWithoutIpv6GetTheAliasOfAServiceWithoutIpv4Addresses() {
    instance("1", "db", "fd00::1");
    instance("2", "db", "db.example.org");
    assertEquals("192.0.2.1", inOrder(ask("db.service.consul.", Type.A)).getLast());
    assertEquals(List.of("fd00:0:0:0:0:0:0:1"), inOrder(ask("db.service.consul.", Type.AAAA)));
  }
}
