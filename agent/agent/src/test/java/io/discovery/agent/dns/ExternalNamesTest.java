package io.discovery.agent.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.registry.Registry;
import io.discovery.dns.DnsResponder;
import io.discovery.dns.DnsSettings;
import io.discovery.dns.ServiceTtls;
import io.discovery.dns.Transport;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** The test is the recursor, and decides when and what it answers. */
class ExternalNamesTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final String HOST = "db.test.";
  private static final List<String> ALIAS_ONLY = List.of("60 db.test.");
  private static final DnsSettings SETTINGS =
      new DnsSettings("home", "consul.", "", "consul", false, ServiceTtls.of(1), 60, 1, false);

  private final InetSocketAddress address = new InetSocketAddress(LOOPBACK, Ports.free());
  @AutoClose private final DatagramSocket recursor = new DatagramSocket(address);
  private final AtomicLong seconds = new AtomicLong();
  private ExternalNames names = names(Duration.ofMinutes(1));

  ExternalNamesTest() throws IOException {
    recursor.setSoTimeout(Wire.TIMEOUT_MILLIS);
  }

  private ExternalNames names(Duration timeout) {
    return new ExternalNames(
        new Forwarder(List.of(address)), () -> TimeUnit.SECONDS.toNanos(seconds.get()), timeout);
  }

  /** Asks for a node with this address. */
  private CompletableFuture<byte[]> ask(String host) {
    Registry registry = Samples.after(Snapshot.EMPTY, Samples.register("n", host)).registry();
    DnsResponder responder = new DnsResponder(SETTINGS, true);
    ByteBuffer query = ByteBuffer.wrap(Wire.query(7, "n.node.consul"));
    ByteBuffer out = ByteBuffer.allocate(DnsResponder.MAX_UDP);
    assertEquals(
        DnsResponder.PARTIAL, responder.respond(_ -> registry, query, out, Transport.UDP, 1));
    CompletableFuture<byte[]> answer = new CompletableFuture<>();
    names.complete(responder.partial(), sent -> answer.complete(sent.array()));
    return answer;
  }

  private static List<String> records(CompletableFuture<byte[]> answer) throws Exception {
    Message message = new Message(answer.get(Wire.TIMEOUT_MILLIS, TimeUnit.MILLISECONDS));
    assertEquals(Rcode.NOERROR, message.getRcode());
    return message.getSection(Section.ANSWER).stream()
        .map(each -> each.getTTL() + " " + each.rdataToString())
        .toList();
  }

  private List<String> immediately() throws Exception {
    CompletableFuture<byte[]> answer = ask(HOST);
    assertTrue(answer.isDone());
    return records(answer);
  }

  /** Each record is "owner type data". */
  private static byte[] response(byte[] query, int code, String... records) throws IOException {
    Message message = new Message(query);
    message.getHeader().setFlag(Flags.QR);
    message.getHeader().setRcode(code);
    for (String each : records) {
      String[] words = each.split(" ", -1);
      message.addRecord(
          Record.fromString(
              Name.fromString(words[0]), Type.value(words[1]), DClass.IN, 20, words[2], Name.root),
          Section.ANSWER);
    }
    return message.toWire();
  }

  private DatagramPacket receive() throws IOException {
    DatagramPacket packet = new DatagramPacket(new byte[512], 512);
    recursor.receive(packet);
    return packet;
  }

  private void reply(int code, String... records) throws IOException {
    DatagramPacket packet = receive();
    packet.setData(response(packet.getData(), code, records));
    recursor.send(packet);
  }

  @Test
  void onlyTheChainAndItsAddressesAreTakenFromTheResponse() throws Exception {
    CompletableFuture<byte[]> first = ask(HOST);
    CompletableFuture<byte[]> second = ask(HOST);
    assertFalse(first.isDone());
    reply(
        Rcode.NOERROR,
        "edge.test. A 192.0.2.1",
        "other.test. A 192.0.2.9",
        "edge.test. TXT x",
        "db.test. CNAME edge.test.");
    assertEquals(List.of("60 db.test.", "20 edge.test.", "20 192.0.2.1"), records(first));
    assertEquals(records(first), records(second));
  }

  @Test
  void addressesAreRenewedBeforeTheyExpireAndNotUsedAfterwards() throws Exception {
    CompletableFuture<byte[]> first = ask(HOST);
    reply(Rcode.NOERROR, "db.test. A 192.0.2.1");
    records(first);
    seconds.set(12);
    assertEquals(List.of("60 db.test.", "8 192.0.2.1"), immediately());

    seconds.set(20);
    CompletableFuture<byte[]> late = ask(HOST);
    assertFalse(late.isDone());
    reply(Rcode.NOERROR, "db.test. A 192.0.2.2");
    assertEquals(List.of("60 db.test.", "20 192.0.2.2"), records(late));
  }

  @Test
  void afterAFailureTheAliasIsAnsweredWithoutAWait() throws Exception {
    CompletableFuture<byte[]> first = ask(HOST);
    reply(Rcode.SERVFAIL);
    assertEquals(ALIAS_ONLY, records(first));
    seconds.set(2);
    assertEquals(ALIAS_ONLY, immediately());
    assertEquals(HOST, new Message(receive().getData()).getQuestion().getName().toString());
  }

  @Test
  void anAnswerDoesNotWaitLongerThanTheTimeout() throws Exception {
    names = names(Duration.ZERO);
    assertEquals(ALIAS_ONLY, records(ask(HOST)));
    reply(Rcode.NOERROR, "db.test. A 192.0.2.1");
  }

  @Test
  void loopsAndLongChainsAreDropped() throws Exception {
    CompletableFuture<byte[]> loop = ask(HOST);
    reply(Rcode.NOERROR, "db.test. CNAME a.test.", "a.test. CNAME db.test.");
    assertEquals(ALIAS_ONLY, records(loop));

    CompletableFuture<byte[]> chain = ask("0.test");
    reply(
        Rcode.NOERROR,
        IntStream.rangeClosed(0, AddressMessages.MAX_ALIASES)
            .mapToObj(i -> i + ".test. CNAME " + (i + 1) + ".test.")
            .toArray(String[]::new));
    assertEquals(List.of("60 0.test."), records(chain));
  }

  @Test
  void aTruncatedResponseIsRepeatedOverTcp() throws Exception {
    try (ServerSocket streams = new ServerSocket(address.getPort(), 1, LOOPBACK)) {
      streams.setSoTimeout(Wire.TIMEOUT_MILLIS);
      CompletableFuture<byte[]> answer = ask(HOST);
      DatagramPacket packet = receive();
      packet.getData()[2] |= (byte) 0x82;
      recursor.send(packet);
      try (Socket client = streams.accept()) {
        byte[] whole = response(Wire.readFramed(client), Rcode.NOERROR, "db.test. A 192.0.2.1");
        client.getOutputStream().write(Wire.framed(whole));
        assertEquals(List.of("60 db.test.", "20 192.0.2.1"), records(answer));
      }
    }
  }

  @Test
  void aboveTheLimitOfLookupsTheAliasIsAnsweredAtOnce() throws Exception {
    // A lookup ends after two seconds, so a slow machine needs more than the limit.
    int started = 0;
    while (!ask("h" + started + ".test").isDone()) {
      assertTrue(++started < 4 * ExternalNames.MAX_PENDING);
    }
    assertTrue(started >= ExternalNames.MAX_PENDING);
  }
}
