package io.discovery.agent.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import io.discovery.dns.DnsSettings;
import io.discovery.runtime.Scheduler;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Queries that wait at the socket together, as under load. */
class UdpBatchesTest {
  private static final int QUERIES = 90;
  private static final int NOERROR = 0;
  private static final int SERVFAIL = 2;
  private static final int NXDOMAIN = 3;

  /** The service "lost" cannot be fetched, so its answer is sent later. */
  private static final List<String> SERVICES = List.of("web", "none", "lost");

  private static final List<Integer> CODES = List.of(NOERROR, NXDOMAIN, SERVFAIL);

  private static final class Catalog implements DnsCatalog {
    private final Node node = new Node("n", "", "10.0.0.1", new TreeMap<>(), new TreeMap<>());
    private final Command web =
        new Command.Register(node, false, List.of(Service.of("web", "web", 80)), List.of());
    private final Registry all = Apply.apply(Snapshot.EMPTY, 1, 0, web).next().registry();

    @Override
    public @Nullable Registry registry(Topic topic) {
      return topic.equals(new Topic.OfService("lost")) ? null : all;
    }

    @Override
    public CompletionStage<?> fetch(Topic topic) {
      return CompletableFuture.failedStage(new IllegalStateException("no server"));
    }
  }

  @Test
  void eachClientGetsItsOwnAnswersAndThePortIsFreeAfterwards() throws IOException {
    InetSocketAddress address;
    try (UdpListener listener = listener();
        DatagramSocket even = new DatagramSocket();
        DatagramSocket odd = new DatagramSocket()) {
      address = listener.address();
      List<DatagramSocket> clients = List.of(even, odd);
      for (int id = 0; id < QUERIES; id++) {
        byte[] query = Wire.query(id, SERVICES.get(id % SERVICES.size()) + ".service.consul");
        clients.get(id % 2).send(new DatagramPacket(query, query.length, address));
        if (id % 10 == 0) {
          // Too short for an answer.
          even.send(new DatagramPacket(query, 1, address));
        }
      }
      listener.useBatches();
      listener.start();
      for (int client = 0; client < 2; client++) {
        Map<Integer, Integer> expected = new HashMap<>();
        for (int id = client; id < QUERIES; id += 2) {
          expected.put(id, CODES.get(id % CODES.size()));
        }
        assertEquals(expected, codesById(clients.get(client), expected.size()));
      }
    }
    new DatagramSocket(address).close();
  }

  private static UdpListener listener() throws IOException {
    DnsCatalog catalog = new Catalog();
    DnsSettings settings = DnsSettings.of("home");
    DnsCounters counters = new DnsCounters();
    DeferredQueries deferred =
        new DeferredQueries(
            Scheduler.SYSTEM, catalog, settings, counters, new Forwarder(List.of()));
    return new UdpListener(
        UdpSockets.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)),
        new ListenerContext(catalog, settings, counters, deferred, /* transfers= */ null));
  }

  private static Map<Integer, Integer> codesById(DatagramSocket client, int count)
      throws IOException {
    client.setSoTimeout(Wire.TIMEOUT_MILLIS);
    Map<Integer, Integer> codes = new HashMap<>();
    for (int i = 0; i < count; i++) {
      byte[] answer = new byte[512];
      client.receive(new DatagramPacket(answer, answer.length));
      codes.put(Wire.id(answer), Wire.code(answer));
    }
    return codes;
  }
}
