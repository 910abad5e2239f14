package io.discovery.dns.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.dns.DnsSettings;
import io.discovery.dns.TestCatalog;
import io.discovery.dns.Transport;
import io.discovery.dns.ZoneContent;
import io.discovery.dns.wire.SoaTimers;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.TSIGRecord;
import org.xbill.DNS.Type;
import org.xbill.DNS.Zone;

/** Zone transfers, with dnsjava as the secondary. */
class TransferTest {
  private static final long NOW = 1_800_000_000;
  private static final Name APEX = Name.fromConstantString("discovery.");
  private static final byte[] SECRET = new byte[32];
  private static final TsigKey KEY = new TsigKey("Site.Key", "hmac-sha256", SECRET);
  private static final InetAddress LISTED = InetAddress.ofLiteral("192.0.2.1");
  private static final InetAddress WITH_KEY = InetAddress.ofLiteral("192.0.2.2");
  private static final int ANSWER = Section.ANSWER;

  private final TestCatalog catalog =
      new TestCatalog()
          .instance("a.lan", "10.0.0.1", "web", 80, "blue")
          .instance("b", "10.0.0.2", "web", 80)
          .instance("s", "10.0.0.9", "consul", 8300);
  private final TransferResponder responder =
      new TransferResponder(
          DnsSettings.of("home"),
          new TransferSettings(
              List.of(
                  new TransferSettings.Secondary(LISTED::equals, null, null, 53),
                  new TransferSettings.Secondary(WITH_KEY::equals, KEY, null, 53)),
              new SoaTimers(60, 10, 600),
              100));

  private static Message query(int type) {
    return Message.newQuery(Record.newRecord(APEX, type, DClass.IN));
  }

  private static TSIG signer(String name, byte[] secret, long seconds) {
    return new TSIG(
        TSIG.HMAC_SHA256,
        Name.fromConstantString(name),
        new SecretKeySpec(secret, "HmacSHA256"),
        Clock.fixed(Instant.ofEpochSecond(seconds), ZoneOffset.UTC));
  }

  private static Message signed(int type, TSIG signer) {
    Message query = query(type);
    signer.apply(query, null);
    return query;
  }

  private List<byte[]> ask(byte[] query, InetAddress from, Transport transport, int serial) {
    TransferRequest request =
        Objects.requireNonNull(responder.read(ByteBuffer.wrap(query), from, transport, NOW));
    if (!request.needsZone(serial)) {
      return List.of(request.brief(serial));
    }
    List<byte[]> messages = new ArrayList<>();
    request.transfer(catalog.registry(), serial, messages::add);
    return messages;
  }

  private Message first(Message query, InetAddress from) throws IOException {
    return new Message(ask(query.toWire(), from, Transport.TCP, 7).getFirst());
  }

  private static List<Record> records(List<byte[]> messages) throws IOException {
    List<Record> records = new ArrayList<>();
    for (byte[] each : messages) {
      records.addAll(new Message(each).getSection(ANSWER));
    }
    return records;
  }

  private List<Record> zone() throws IOException {
    return records(ask(query(Type.AXFR).toWire(), LISTED, Transport.TCP, 7));
  }

  private static Set<String> data(List<Record> records, String name) {
    Set<String> found = new TreeSet<>();
    for (Record each : records) {
      if (each.getName().equals(Name.fromConstantString(name + ".discovery."))) {
        assertTrue(found.add(Type.string(each.getType()) + " " + each.rdataToString()), name);
      }
    }
    return found;
  }

  @Test
  void theZoneHasTheHealthyInstancesInEveryFormOfName() throws IOException {
    catalog.check("b", "web", CheckStatus.CRITICAL);
    List<Record> zone = zone();
    assertEquals(
        "ns.discovery. hostmaster.discovery. 7 60 10 600 1", zone.getFirst().rdataToString());
    assertEquals(zone.getFirst(), zone.getLast());
    String srv = "SRV 1 1 80 a.lan.node.home.discovery.";
    for (String name : List.of("web.service", "web.service.home", "blue.web.service")) {
      assertEquals(Set.of("A 10.0.0.1", srv), data(zone, name), name);
    }
    for (String name : List.of("_web._tcp.service", "_web._udp.home", "_web._blue.service")) {
      assertEquals(Set.of(srv), data(zone, name), name);
    }
    assertEquals(Set.of("A 10.0.0.2"), data(zone, "b.node"));
    assertEquals(Set.of("A 10.0.0.9"), data(zone, "ns"));
  }

  @Test
  void unusualEntriesLeaveAValidZone() throws IOException {
    catalog
        .node("meta", "fd00::1", Map.of("rack", "7", "long", "x".repeat(70_000)))
        .node("*", "10.0.0.3")
        .node("x".repeat(64), "10.0.0.4")
        .service("b", TestCatalog.at("db.example.org", "db", 5432))
        .service("b", TestCatalog.at("10.0.0.5", "cache", 11211))
        .service("b", Service.of("star", "star", 1, "*", "", "a b"))
        .service("b", Service.of("blue.web", "blue.web", 1));
    List<Record> zone = zone();
    assertEquals(Set.of("AAAA fd00:0:0:0:0:0:0:1", "TXT rack=7"), data(zone, "meta.node"));
    assertEquals(Set.of("CNAME db.example.org."), data(zone, "db.service"));
    assertEquals(Set.of("SRV 1 1 5432 db.example.org."), data(zone, "_db._tcp.service"));
    assertEquals(Set.of("A 10.0.0.5"), data(zone, "0a000005.addr.home"));
    assertEquals(2, data(zone, "blue.web.service").size());
    assertFalse(zone.stream().anyMatch(record -> record.getName().isWild()));
    // The constructor refuses a zone without SOA or NS, and an alias with other records.
    assertEquals(APEX, new Zone(APEX, zone.toArray(Record[]::new)).getOrigin());
  }

  @Test
  void aLargeZoneIsAChainOfSignedMessagesWithLimitedRecordsForEachName() throws IOException {
    for (int i = 0; i < 500; i++) {
      catalog.instance("n" + i, "10.1." + i / 256 + "." + i % 256, "pool", 80);
    }
    TSIG signer = signer("site.key.", SECRET, NOW);
    Message query = signed(Type.AXFR, signer);
    List<byte[]> messages = ask(query.toWire(), WITH_KEY, Transport.TCP, 7);
    assertTrue(messages.size() > 3);
    TSIG.StreamVerifier verifier = new TSIG.StreamVerifier(signer, query.getTSIG());
    for (byte[] each : messages) {
      assertEquals(Rcode.NOERROR, verifier.verify(new Message(each), each));
    }
    assertEquals(200, data(records(messages), "pool.service").size());
    assertEquals(Set.of("A 10.1.1.243"), data(records(messages), "n499.node.home"));
  }

  @ParameterizedTest
  @CsvSource({
    "6, 7, TCP, true",
    "7, 7, TCP, false",
    "8, 7, TCP, false",
    "6, 7, UDP, false",
    "4294967295, 1, TCP, true",
    "2147483647, 2147483648, TCP, true",
    "1, 4294967295, TCP, false"
  })
  void ixfrGetsTheZoneOnlyIfTheClientIsBehind(
      long client, long serial, Transport transport, boolean whole) throws IOException {
    Message query = query(Type.IXFR);
    query.addRecord(
        new SOARecord(APEX, DClass.IN, 0, APEX, APEX, client, 0, 0, 0, 0), Section.AUTHORITY);
    List<Record> records = records(ask(query.toWire(), LISTED, transport, (int) serial));
    assertEquals(serial, ((SOARecord) records.getFirst()).getSerial());
    assertEquals(whole, records.size() > 1);
  }

  @Test
  void onlyAListedSecondaryGetsTheZone() throws IOException {
    InetAddress other = InetAddress.ofLiteral("192.0.2.3");
    TSIG signer = signer("site.key.", SECRET, NOW);
    assertEquals(Rcode.REFUSED, first(query(Type.AXFR), other).getRcode());
    assertEquals(Rcode.REFUSED, first(query(Type.AXFR), WITH_KEY).getRcode());
    assertEquals(Rcode.REFUSED, first(signed(Type.AXFR, signer), other).getRcode());
    assertEquals(List.of(), first(query(Type.AXFR), other).getSection(ANSWER));
    assertEquals(1, first(query(Type.SOA), other).getSection(ANSWER).size());
    TransferRequest refused =
        Objects.requireNonNull(
            responder.read(ByteBuffer.wrap(query(Type.AXFR).toWire()), other, Transport.TCP, NOW));
    assertThrows(
        IllegalStateException.class, () -> refused.transfer(catalog.registry(), 7, _ -> {}));
  }

  @ParameterizedTest
  @CsvSource({
    "other., 0, 0, BADKEY, 0",
    "site.key., 1, 0, BADSIG, 0",
    "site.key., 0, 301, BADTIME, 32",
    "site.key., 0, -301, BADTIME, 32"
  })
  void aBadSignatureIsRefusedEvenFromAListedAddress(
      String name, byte secret, long skew, String error, int macLength) throws IOException {
    byte[] bytes = Arrays.copyOf(new byte[] {secret}, SECRET.length);
    Message answer = first(signed(Type.AXFR, signer(name, bytes, NOW + skew)), LISTED);
    assertEquals(Rcode.NOTAUTH, answer.getRcode());
    assertEquals(error, Rcode.TSIGstring(answer.getTSIG().getError()));
    assertEquals(macLength, answer.getTSIG().getSignature().length);
    assertEquals(List.of(), answer.getSection(ANSWER));
  }

  @Test
  void aClientWithAWrongClockCanVerifyTheRefusal() throws IOException {
    TSIG signer = signer("site.key.", SECRET, NOW + 1_000);
    Message query = signed(Type.AXFR, signer);
    byte[] answer = ask(query.toWire(), WITH_KEY, Transport.TCP, 7).getFirst();
    assertNotEquals(Rcode.BADSIG, signer.verify(new Message(answer), answer, query.getTSIG()));
    assertEquals(6, new Message(answer).getTSIG().getOther().length);
  }

  @Test
  void aTruncatedSignatureIsRefused() throws IOException {
    TSIGRecord whole = signed(Type.AXFR, signer("site.key.", SECRET, NOW)).getTSIG();
    Message query = query(Type.AXFR);
    query.getHeader().setID(whole.getOriginalID());
    query.addRecord(
        new TSIGRecord(
            whole.getName(),
            DClass.ANY,
            0,
            whole.getAlgorithm(),
            whole.getTimeSigned(),
            whole.getFudge(),
            Arrays.copyOf(whole.getSignature(), 16),
            whole.getOriginalID(),
            Rcode.NOERROR,
            null),
        Section.ADDITIONAL);
    Message answer = first(query, WITH_KEY);
    assertEquals(Rcode.NOTAUTH, answer.getRcode());
    assertEquals(Rcode.BADTRUNC, answer.getTSIG().getError());
  }

  @Test
  void theZoneHasTaggedAddressesButNoneBesideAnAlias() throws IOException {
    catalog
        .taggedNode("b", "10.0.0.2", "lan_ipv6=fd00::2")
        .taggedNode("c", "c.example.org", "lan_ipv6=fd00::3");
    assertEquals(Set.of("A 10.0.0.2", "AAAA fd00:0:0:0:0:0:0:2"), data(zone(), "b.node"));
    assertTrue(data(zone(), "web.service").contains("AAAA fd00:0:0:0:0:0:0:2"));
    assertEquals(Set.of("CNAME c.example.org."), data(zone(), "c.node"));
  }

  @Test
  void aDamagedSignatureIsAFormatError() throws IOException {
    Message message = query(Type.AXFR);
    message.addRecord(new OPTRecord(1232, 0, 0), Section.ADDITIONAL);
    signer("site.key.", SECRET, NOW).apply(message, null);
    byte[] query = message.toWire();
    // The length of the other data, which would end after the record.
    query[query.length - 1] = 1;
    byte[] answer = ask(query, WITH_KEY, Transport.TCP, 7).getFirst();
    assertEquals(Rcode.FORMERR, new Message(answer).getRcode());
    assertEquals(0, new Message(answer).getOPT().getVersion());
  }

  @Test
  void anAnswerRepeatsTheFlagsAndTheEdnsOfItsQuery() throws IOException {
    Message query = query(Type.SOA);
    query.addRecord(new OPTRecord(1232, 0, 0, ExtendedFlags.DO), Section.ADDITIONAL);
    Message answer = first(query, LISTED);
    assertEquals(query.getHeader().getID(), answer.getHeader().getID());
    assertEquals("qr aa rd", answer.getHeader().printFlags().strip());
    assertEquals(ExtendedFlags.DO, answer.getOPT().getFlags());
  }

  @Test
  void aChangedQueryCausesNoExceptionAndGetsNoZone() {
    byte[] valid = signed(Type.AXFR, signer("site.key.", SECRET, NOW)).toWire();
    Random random = new Random(1);
    for (int i = 0; i < 20_000; i++) {
      byte[] query = Arrays.copyOf(valid, i % 4 == 0 ? random.nextInt(valid.length) : valid.length);
      if (query.length == valid.length) {
        // Not the id and not the case of letters, which a signature does not cover.
        query[2 + random.nextInt(query.length - 2)] ^= (byte) (random.nextInt(256) | 1);
      }
      TransferRequest request =
          responder.read(ByteBuffer.wrap(query), WITH_KEY, Transport.TCP, NOW);
      if (request != null) {
        assertFalse(request.needsZone(7), () -> Arrays.toString(query));
        assertTrue(request.brief(7).length > 0);
      }
    }
  }

  @Test
  void otherQueriesAreLeftToTheOrdinaryResponder() {
    Record below = Record.newRecord(Name.fromConstantString("a.discovery."), Type.SOA, DClass.IN);
    for (Message each : List.of(query(Type.NS), Message.newQuery(below))) {
      ByteBuffer bytes = ByteBuffer.wrap(each.toWire());
      assertNull(responder.read(bytes, LISTED, Transport.UDP, NOW));
      assertEquals(0, bytes.position());
    }
  }

  @Test
  void notifyNamesTheZoneAndIsSigned() throws IOException {
    byte[] bytes = responder.notification(1, 40_000, KEY, NOW);
    Message notify = new Message(bytes);
    assertEquals(Opcode.NOTIFY, notify.getHeader().getOpcode());
    assertEquals("consul.", notify.getQuestion().getName().toString());
    assertEquals(Rcode.NOERROR, signer("site.key.", SECRET, NOW).verify(notify, bytes, null));
  }

  @Test
  void theSerialRisesWithTheRegistryButNotWithKeys() {
    long before = ZoneContent.index(catalog.snapshot());
    assertEquals(before, ZoneContent.index(catalog.put("key").snapshot()));
    long failed = ZoneContent.index(catalog.check("b", "web", CheckStatus.CRITICAL).snapshot());
    long removed = ZoneContent.index(catalog.withoutNode("b").snapshot());
    assertTrue(before < failed && failed < removed);
  }
}
