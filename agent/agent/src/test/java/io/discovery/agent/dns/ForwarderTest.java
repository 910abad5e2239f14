package io.discovery.agent.dns;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import io.discovery.dns.DnsSettings;
import io.discovery.dns.ServiceTtls;
import io.discovery.dns.Transport;
import io.discovery.freeports.Ports;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Forwarding of names outside of our domains; the other name server is a second {@link DnsServer}.
 */
class ForwarderTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final int RECURSION_DESIRED = 0x01;
  private static final int RECURSION_AVAILABLE = 0x80;
  private static final int SERVFAIL = 2;
  private static final int NXDOMAIN = 3;
  private static final int REFUSED = 5;

  private final Vertx vertx = Vertx.vertx();
  private final List<DnsServer> open = new ArrayList<>();

  @AfterEach
  void stop() throws Exception {
    open.forEach(DnsServer::close);
    vertx.close().await(50, TimeUnit.SECONDS);
  }

  private DnsServer server(String domain, InetSocketAddress... others) throws IOException {
    return serverOf("10.0.0.1", domain, others);
  }

  private DnsServer serverOf(String address, String domain, InetSocketAddress... others)
      throws IOException {
    Registry registry =
        Samples.after(Snapshot.EMPTY, Samples.register("n", address, Service.of("web", "web", 80)))
            .registry();
    DnsServer server =
        new DnsServer(
            vertx,
            List.of(LOOPBACK),
            Ports.free(),
            new CompleteCatalog(() -> registry),
            new DnsSettings("home", domain, "", "consul", false, ServiceTtls.of(1), 1, 1, false),
            List.of(others));
    server.start();
    open.add(server);
    return server;
  }

  private static InetSocketAddress unusedAddress() {
    return new InetSocketAddress(LOOPBACK, Ports.free());
  }

  private static byte[] query(DnsServer server, String name) throws IOException {
    byte[] message = Wire.query(7, name);
    byte[] datagram = Wire.overUdp(server.udpAddresses().getFirst(), message);
    byte[] stream = Wire.overTcp(server.tcpAddresses().getFirst(), message);
    assertEquals(7, Wire.id(datagram));
    assertEquals(7, Wire.id(stream));
    assertEquals(code(datagram), code(stream));
    assertEquals(datagram[3] & RECURSION_AVAILABLE, stream[3] & RECURSION_AVAILABLE);
    assertEquals(Wire.answers(datagram), Wire.answers(stream));
    return datagram;
  }

  private static int code(byte[] answer) {
    return answer[3] & 0x0F;
  }

  @Test
  void theFirstSuccessfulResponseIsReturned() throws Exception {
    DnsServer remote = server("corp.");
    DnsServer unrelated = server("other.");
    DnsServer local =
        server(
            "ours.",
            unusedAddress(),
            unrelated.udpAddresses().getFirst(),
            remote.udpAddresses().getFirst());
    assertEquals(1, Wire.answers(query(local, "web.service.corp")));
    assertEquals(NXDOMAIN, code(query(local, "none.service.corp")));
    byte[] ours = query(local, "web.service.ours");
    assertEquals(1, Wire.answers(ours));
    assertEquals(RECURSION_AVAILABLE, ours[3] & RECURSION_AVAILABLE);
  }

  @Test
  void reverseLookupsOfUnknownAddressesAreForwarded() throws Exception {
    DnsServer remote = serverOf("10.0.0.2", "corp.");
    DnsServer local = server("ours.", remote.udpAddresses().getFirst());
    for (String known : List.of("1.0.0.10.in-addr.arpa", "2.0.0.10.in-addr.arpa")) {
      byte[] answer = Wire.overUdp(local.udpAddresses().getFirst(), Wire.reverseQuery(7, known));
      assertEquals(1, Wire.answers(answer), known);
    }
    assertEquals(REFUSED, code(query(local, "3.0.0.10.in-addr.arpa")));
  }

  @Test
  void queriesWithoutRecursionAreNotForwarded() throws Exception {
    DnsServer local = server("ours.", server("corp.").udpAddresses().getFirst());
    byte[] query = Wire.query(7, "web.service.corp");
    query[2] &= ~RECURSION_DESIRED;
    byte[] answer = Wire.overUdp(local.udpAddresses().getFirst(), query);
    assertEquals(REFUSED, code(answer));
  }

  @Test
  void equalQueriesAreForwardedOnceAndAllAnswered() throws Exception {
    try (DatagramSocket remote = new DatagramSocket(0, LOOPBACK)) {
      remote.setSoTimeout(50_000);
      Forwarder forwarder =
          new Forwarder(List.of((InetSocketAddress) remote.getLocalSocketAddress()));
      BlockingQueue<Integer> answered = new LinkedBlockingQueue<>();
      for (int number : List.of(7, 8)) {
        byte[] query = Wire.query(number, "web.service.corp");
        forwarder.ask(query, Transport.UDP, come -> answered.add(Wire.id(come.array())));
      }
      DatagramPacket packet = new DatagramPacket(new byte[512], 512);
      remote.receive(packet);
      packet.getData()[2] |= (byte) 0x80;
      remote.send(packet);
      assertEquals(7, answered.poll(50, TimeUnit.SECONDS));
      assertEquals(8, answered.poll(50, TimeUnit.SECONDS));
    }
  }

  @Test
  void responsesThatAreTooLongForUdpAreTruncated() throws Exception {
    try (DatagramSocket remote = new DatagramSocket(0, LOOPBACK)) {
      remote.setSoTimeout(50_000);
      Forwarder forwarder =
          new Forwarder(List.of((InetSocketAddress) remote.getLocalSocketAddress()));
      BlockingQueue<byte[]> answered = new LinkedBlockingQueue<>();
      byte[] query = Wire.query(7, "web.service.corp");
      forwarder.ask(query, Transport.UDP, come -> answered.add(come.array()));
      DatagramPacket packet = new DatagramPacket(new byte[5_000], 5_000);
      remote.receive(packet);
      packet.getData()[2] |= (byte) 0x80;
      packet.getData()[7] = 1;
      packet.setLength(5_000);
      remote.send(packet);
      byte[] answer = answered.poll(50, TimeUnit.SECONDS);
      query[2] |= (byte) 0x82;
      assertArrayEquals(query, answer);
    }
  }

  @Test
  void slowPartialResponsesTimeOut() throws Exception {
    try (ServerSocket remote = new ServerSocket(0, 1, LOOPBACK)) {
      Forwarder forwarder =
          new Forwarder(List.of((InetSocketAddress) remote.getLocalSocketAddress()));
      CountDownLatch over = new CountDownLatch(1);
      forwarder.ask(Wire.query(7, "web.service.corp"), Transport.TCP, _ -> over.countDown());
      try (Socket client = remote.accept()) {
        client.getOutputStream().write(new byte[] {0x7F, 0x7F});
        assertThrows(
            IOException.class,
            () -> {
              for (int i = 0; i < 1_000; i++) {
                boolean _ = over.await(20, TimeUnit.MILLISECONDS);
                client.getOutputStream().write(0);
              }
            });
      }
      assertTrue(over.await(50, TimeUnit.SECONDS));
    }
  }

  @Test
  void unreachableServersAreAnsweredWithServfail() throws Exception {
    try (DatagramSocket silent = new DatagramSocket(0, LOOPBACK)) {
      DnsServer local =
          server("ours.", unusedAddress(), (InetSocketAddress) silent.getLocalSocketAddress());
      byte[] failed = query(local, "web.service.corp");
      assertEquals(RECURSION_AVAILABLE | SERVFAIL, failed[3] & 0xFF);
    }
    assertEquals(REFUSED, code(query(server("alone."), "web.service.corp")));
  }

  @Test
  void aClientThatMayNotRecurseIsRefused_andStillGetsOurNames() throws Exception {
    DnsServer local = server("ours.", server("corp.").udpAddresses().getFirst());
    local.recurseFor(_ -> false);
    byte[] refusal = query(local, "web.service.corp");
    assertEquals(REFUSED, code(refusal));
    assertEquals(0, refusal[3] & RECURSION_AVAILABLE);
    assertEquals(1, Wire.answers(query(local, "web.service.ours")));
  }
}
