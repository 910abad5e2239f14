package io.discovery.agent.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.dns.DnsSettings;
import io.discovery.dns.transfer.TransferSettings;
import io.discovery.dns.transfer.TsigKey;
import io.discovery.dns.wire.SoaTimers;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.ZoneTransferIn;

/** dnsjava is the secondary of a server on real sockets. */
class ZoneTransfersTest {
  private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
  private static final Name APEX = Name.fromConstantString("discovery.");
  private static final byte[] SECRET = new byte[64];
  private static final TSIG SIGNER =
      new TSIG(TSIG.HMAC_SHA512, Name.fromConstantString("key."), SECRET);
  private static final int NODES = 5_000;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final Vertx vertx = Vertx.vertx();
  private final DatagramSocket secondary = new DatagramSocket(0, LOOPBACK);
  private volatile Snapshot snapshot = Snapshot.EMPTY;
  private final DnsCatalog catalog = new CompleteCatalog(() -> snapshot.registry());
  private final DnsServer server =
      new DnsServer(vertx, List.of(LOOPBACK), 0, catalog, DnsSettings.of("home"), List.of());

  ZoneTransfersTest() throws IOException {}

  @BeforeEach
  void start() throws IOException {
    for (int i = 0; i < NODES; i++) {
      String address = "10.0." + i / 256 + "." + i % 256;
      snapshot = Samples.after(snapshot, Samples.register("n" + i, address));
    }
    TransferSettings.Secondary only =
        new TransferSettings.Secondary(
            LOOPBACK::equals,
            new TsigKey("key", "hmac-sha512", SECRET),
            LOOPBACK,
            secondary.getLocalPort());
    TransferSettings settings = new TransferSettings(List.of(only), new SoaTimers(1, 1, 2), 100);
    server.serve(
        new ZoneTransfers(DnsSettings.of("home"), settings, catalog, () -> snapshot, () -> true));
    server.start();
  }

  @AfterEach
  void stop() throws Exception {
    server.close();
    secondary.close();
    vertx.close().await(1, TimeUnit.MINUTES);
  }

  @Test
  void aSecondaryThatIsBehindGetsTheWholeZoneAndIsThenUpToDate() throws Exception {
    InetSocketAddress at = server.tcpAddresses().getFirst();
    ZoneTransferIn behind = ZoneTransferIn.newIXFR(APEX, 1, false, at, SIGNER);
    behind.run();
    assertEquals(2 * NODES, behind.getAXFR().stream().filter(r -> r.getType() == Type.A).count());
    ZoneTransferIn current = ZoneTransferIn.newIXFR(APEX, NODES, false, at, SIGNER);
    current.run();
    assertTrue(current.isCurrent());
  }

  @Test
  void notifyIsSentAndTheSerialIsSigned() throws IOException {
    DatagramPacket packet = new DatagramPacket(new byte[512], 512);
    secondary.setSoTimeout((int) TIMEOUT.toMillis());
    secondary.receive(packet);
    assertEquals(Opcode.NOTIFY, new Message(packet.getData()).getHeader().getOpcode());

    SimpleResolver resolver = new SimpleResolver(server.udpAddresses().getFirst());
    resolver.setTSIGKey(SIGNER);
    resolver.setTimeout(TIMEOUT);
    Message answer = resolver.send(Message.newQuery(Record.newRecord(APEX, Type.SOA, DClass.IN)));
    assertTrue(answer.isVerified());
    assertEquals(NODES, ((SOARecord) answer.getSection(Section.ANSWER).getFirst()).getSerial());
  }
}
