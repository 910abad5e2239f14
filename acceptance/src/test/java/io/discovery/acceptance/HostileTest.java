package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Random;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Thousands of invalid or idle connections. */
@Tag("release")
class HostileTest {
  private static final int CONNECTIONS = 3_000;

  /**
   * Connections that are held open at a time, as a client would that tries to exhaust the agent.
   */
  private static final int HELD = 100;

  /** The first floods grow the heap to the size they need; it does not shrink afterwards. */
  private static final int FIRST_FLOODS = 3;

  private static final int MORE_FLOODS = 3;

  /**
   * One or two growth steps of the heap, KiB. A leak of these floods' data would be several times
   * as much.
   */
  private static final long NOTHING = 64 << 10;

  /** More connections than an agent accepts from one client, at any port. */
  private static final int IDLE = 5_000;

  /** Some ten KiB for each connection, and growth steps of the heap, KiB. */
  private static final long MAX_FOR_IDLE = 256 << 10;

  /** Valid beginnings of incomplete messages: a length, a TLS record, an empty ClientHello. */
  private static final byte[][] BEGINNINGS = {
    {0x7f, (byte) 0xff, (byte) 0xff, (byte) 0xff},
    {(byte) 0x80, 0, 0, 0},
    {0, 0, 0x0f, (byte) 0xff},
    {0x16, 3, 1, 0x40, 0, 1, 0, 0x3f, (byte) 0xfc, 3, 3},
    {0x16, 3, 1},
    {0, 0, 0, 0},
    {'G', 'E', 'T', ' ', '/', ' '},
    {}
  };

  @Test
  void invalidConnectionsWithoutTlsNeitherStopNorGrowTheAgent() throws IOException {
    survives("hostile", Servers::serverPort, "\"log_level\": \"info\"");
  }

  @Test
  void invalidHttpConnectionsNeitherStopNorGrowTheAgent() throws IOException {
    survives(
        "hostile-http", servers -> servers.all().getFirst().httpPort(), "\"log_level\": \"info\"");
  }

  @Test
  void invalidTlsConnectionsNeitherStopNorGrowTheAgent() throws IOException {
    PuppetAuthority authority = new PuppetAuthority(Distribution.directory("authority"));
    authority.issue("server1.example.test");
    survives(
        "hostile-tls",
        Servers::serverPort,
        authority.configuration("server1.example.test")
            + ", \"verify_incoming\": true, \"verify_outgoing\": true");
  }

  /** Idle connections do not prevent other clients from being served. */
  @Test
  void idleConnectionsDoNotBlockOtherClients() throws IOException {
    try (Servers servers = new Servers("idle", 1, 1)) {
      Agent agent = servers.start().ready();
      Eventually.awaitTrue(
          "the server is in DNS",
          () -> !agent.dig().brief("consul.service.consul.", "A").isEmpty());
      long before = memory(agent);
      for (int port :
          new int[] {
            agent.httpPort(), agent.dnsPort(), servers.serverPort(), servers.gossipPort()
          }) {
        Deque<Socket> idle = new ArrayDeque<>();
        try {
          for (int i = 0; i < IDLE; i++) {
            Socket socket = new Socket();
            idle.add(socket);
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 20_000);
          }
          // Another client without an open connection.
          Http other = new Http(agent.httpPort(), Duration.ofSeconds(20));
          assertEquals(200, other.put("/v1/kv/alive", "yes").status(), "port " + port);
          String answer = agent.dig().full("consul.service.consul.", "A", "+short", "+tcp");
          assertEquals("127.0.0.1", answer.strip(), "port " + port);
        } finally {
          for (Socket each : idle) {
            each.close();
          }
        }
      }
      long grown = memory(agent) - before;
      assertTrue(grown < MAX_FOR_IDLE, "the memory has grown by " + grown + " KiB");
      int lines = agent.logged().split("\n", -1).length;
      assertTrue(lines < 100, "the log has " + lines + " lines");
    }
  }

  private static void survives(String name, ToIntFunction<Servers> portOf, String configuration)
      throws IOException {
    try (Servers servers = new Servers(name, 1, 1, _ -> configuration)) {
      Agent agent = servers.start().ready();
      int port = portOf.applyAsInt(servers);
      for (int round = 0; round < FIRST_FLOODS; round++) {
        flood(port, round);
      }
      long before = memory(agent);
      for (int round = 0; round < MORE_FLOODS; round++) {
        flood(port, FIRST_FLOODS + round);
      }
      Eventually.await(
          "the resident memory in KiB is at most as before, " + before,
          () -> memory(agent),
          after -> after - before < NOTHING);
      assertEquals(200, agent.http().put("/v1/kv/alive", "yes").status());
      int lines = agent.logged().split("\n", -1).length;
      assertTrue(lines < 100, "the log has " + lines + " lines");
    }
  }

  private static void flood(int port, long seed) throws IOException {
    Random random = new Random(seed);
    Deque<Socket> held = new ArrayDeque<>();
    for (int i = 0; i < CONNECTIONS; i++) {
      Socket socket = new Socket();
      socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 20_000);
      held.add(socket);
      byte[] junk = new byte[random.nextInt(8 << 10)];
      random.nextBytes(junk);
      byte[] begin = BEGINNINGS[i % BEGINNINGS.length];
      try {
        socket
            .getOutputStream()
            .write(ByteBuffer.allocate(begin.length + junk.length).put(begin).put(junk).array());
      } catch (IOException e) {
        // The agent has closed the connection.
      }
      if (held.size() > HELD) {
        held.remove().close();
      }
    }
    for (Socket each : held) {
      each.close();
    }
  }

  /** Returns the resident memory, KiB. */
  private static long memory(Agent agent) throws IOException {
    for (String line : Files.readAllLines(Path.of("/proc/" + agent.process().pid() + "/status"))) {
      if (line.startsWith("VmRSS:")) {
        return Long.parseLong(line.replaceAll("[^0-9]", ""));
      }
    }
    throw new IOException("the agent is gone: " + agent.logged());
  }
}
