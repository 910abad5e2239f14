package io.discovery.agent.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.dns.DnsSettings;
import io.discovery.dns.ServiceTtls;
import io.discovery.dns.transfer.TransferSettings;
import io.discovery.dns.transfer.TsigKey;
import io.discovery.dns.wire.SoaTimers;
import io.discovery.freeports.Ports;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;

/** Ordinary queries with TSIG; dnsjava signs them, and verifies the answers. */
class SignedQueriesTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final TSIG SIGNER = signer("ours.", (byte) 0, 0);

  private final Vertx vertx = Vertx.vertx();
  private final List<DnsServer> open = new ArrayList<>();
  private Snapshot state = Snapshot.EMPTY;
  private final InetSocketAddress server;

  SignedQueriesTest() throws IOException {
    register("n", "10.0.0.1", "one");
    register("far", "n.node.corp", "far");
    server = server("ours", List.of(server("corp", List.of())));
  }

  @AfterEach
  void stop() throws Exception {
    open.forEach(DnsServer::close);
    vertx.close().await(50, TimeUnit.SECONDS);
  }

  private synchronized void register(String name, String address, String service) {
    Node node = new Node(name, "", address, new TreeMap<>(), new TreeMap<>());
    List<Service> services = List.of(Service.of(service, service, 80));
    Command command = new Command.Register(node, false, services, List.of());
    state = Samples.after(state, command);
  }

  private synchronized Snapshot state() {
    return state;
  }

  /** A server whose key has the name of its domain. */
  private InetSocketAddress server(String domain, List<InetSocketAddress> recursors)
      throws IOException {
    DnsSettings settings =
        new DnsSettings("home", domain, "", "consul", false, ServiceTtls.of(1), 1, 1, false);
    DnsCatalog catalog = new CompleteCatalog(() -> state().registry());
    DnsServer started =
        new DnsServer(vertx, List.of(LOOPBACK), Ports.free(), catalog, settings, recursors);
    TsigKey key = new TsigKey(domain, "hmac-sha256", new byte[32]);
    TransferSettings transfers =
        new TransferSettings(
            List.of(new TransferSettings.Secondary(_ -> true, key, null, 53)),
            new SoaTimers(1, 1, 2),
            100);
    started.serve(new ZoneTransfers(settings, transfers, catalog, this::state, () -> false));
    started.start();
    open.add(started);
    return started.udpAddresses().getFirst();
  }

  private static TSIG signer(String name, byte secret, long skewSeconds) {
    return new TSIG(
        TSIG.HMAC_SHA256,
        Name.fromConstantString(name),
        new SecretKeySpec(Arrays.copyOf(new byte[] {secret}, 32), "HmacSHA256"),
        Clock.offset(Clock.systemUTC(), Duration.ofSeconds(skewSeconds)));
  }

  private static Message query(String name, TSIG signer) {
    Message query =
        Message.newQuery(Record.newRecord(Name.fromConstantString(name), Type.A, DClass.IN));
    query.addRecord(new OPTRecord(512, 0, 0), Section.ADDITIONAL);
    signer.apply(query, null);
    return query;
  }

  private static Message verified(byte[] answer, Message query, TSIG signer) throws IOException {
    Message message = new Message(answer);
    assertEquals(Rcode.NOERROR, signer.verify(message, answer, query.getTSIG()));
    assertNotNull(message.getOPT());
    return message;
  }

  @ParameterizedTest
  @CsvSource({
    "one.service.ours., ours., NOERROR, 1",
    "none.service.ours., ours., NXDOMAIN, 0",
    "far.service.ours., ours., NOERROR, 2",
    "one.service.corp., ours., NOERROR, 1",
    "one.service.corp., corp., NOERROR, 1",
    "nobody.knows., ours., REFUSED, 0"
  })
  void theAnswerIsSignedByTheServerThatKnowsTheKey(
      String name, String key, String code, int records) throws IOException {
    TSIG signer = signer(key, (byte) 0, 0);
    Message query = query(name, signer);
    for (byte[] bytes :
        List.of(Wire.overUdp(server, query.toWire()), Wire.overTcp(server, query.toWire()))) {
      int id = Wire.id(bytes);
      Message answer = verified(bytes, query, signer);
      assertEquals(query.getHeader().getID(), id);
      assertEquals(code, Rcode.string(answer.getRcode()));
      assertEquals(records, answer.getSection(Section.ANSWER).size());
    }
  }

  @ParameterizedTest
  @CsvSource({"other., 0, 0, BADKEY, 0", "ours., 1, 0, BADSIG, 0", "ours., 0, 900, BADTIME, 32"})
  void aBadSignatureIsRefused(String key, byte secret, long skew, String error, int macLength)
      throws IOException {
    Message query = query("one.service.ours.", signer(key, secret, skew));
    Message answer = new Message(Wire.overUdp(server, query.toWire()));
    assertEquals(Rcode.NOTAUTH, answer.getRcode());
    assertEquals(error, Rcode.TSIGstring(answer.getTSIG().getError()));
    assertEquals(macLength, answer.getTSIG().getSignature().length);
    assertEquals(List.of(), answer.getSection(Section.ANSWER));
    assertNotNull(answer.getOPT());
  }

  @Test
  void aDamagedSignatureIsAFormatError() throws IOException {
    byte[] query = query("one.service.ours.", SIGNER).toWire();
    // The length of the other data, which would end after the record.
    query[query.length - 1] = 1;
    Message answer = new Message(Wire.overUdp(server, query));
    assertEquals(Rcode.FORMERR, answer.getRcode());
    assertNull(answer.getTSIG());
  }

  @Test
  void theLongestAnswersLeaveSpaceForTheSignature() throws IOException {
    for (int i = 0; i < 4_200; i++) {
      register("n" + i, "10.1." + i / 256 + "." + i % 256, "many");
    }
    Message query = query("many.service.ours.", SIGNER);

    Message datagram = verified(Wire.overUdp(server, query.toWire()), query, SIGNER);
    assertTrue(datagram.getHeader().getFlag(Flags.TC));
    assertTrue(datagram.numBytes() <= 512);
    Message stream = verified(Wire.overTcp(server, query.toWire()), query, SIGNER);
    assertTrue(stream.getSection(Section.ANSWER).size() > 4_000);
  }
}
