package io.discovery.os;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real sockets on the loopback. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DatagramBatchTest {
  private static final int REQUEST_BYTES = 16;

  /** More than a datagram can hold. */
  private static final int REPLY_BYTES = 70_000;

  private final List<AutoCloseable> open = new ArrayList<>();
  private int port;

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.1, 127.0.0.1, 127.0.0.2", "::1, ::1, ::1", "::, ::1, 127.0.0.1"})
  void eachReplyReachesItsSender(String bound, String one, String other) throws IOException {
    DatagramBatch batch = batch(bound);
    DatagramSocket first = client(one, bound.equals("::") ? one : bound);
    DatagramSocket second = client(other, bound.equals("::") ? other : bound);
    send(first, "unanswered");
    send(second, "two");
    send(first, "one");
    List<DatagramSocket> senders = List.of(first, second, first);
    int seen = 0;
    while (seen < senders.size()) {
      int count = batch.receive();
      for (int i = 0; i < count; i++, seen++) {
        assertEquals(senders.get(seen).getLocalAddress(), batch.sender(i));
        if (seen > 0) {
          echo(batch, i);
        }
      }
      batch.send();
    }
    assertEquals("one", receive(first));
    assertEquals("two", receive(second));
    assertEquals(0, batch.receive());
  }

  @Test
  void longAndEmptyDatagramsAndMoreThanOneBatchAreReceived() throws IOException {
    DatagramBatch batch = batch("127.0.0.1");
    DatagramSocket client = client("127.0.0.1", "127.0.0.1");
    InetSocketAddress server = new InetSocketAddress(client.getInetAddress(), port);
    // A connected socket of the JDK does not send an empty datagram.
    client.disconnect();
    int count = DatagramBatch.SIZE + 3;
    for (int length = 0; length < count; length++) {
      client.send(
          new DatagramPacket(
              "x".repeat(length).getBytes(StandardCharsets.US_ASCII), length, server));
    }
    echoAll(batch, count);
    for (int length = 0; length < count; length++) {
      assertEquals("x".repeat(Math.min(length, REQUEST_BYTES)), receive(client));
    }
  }

  @Test
  void aRefusedReplyDoesNotStopTheOthers() throws IOException {
    DatagramBatch batch = batch("127.0.0.1");
    DatagramSocket client = client("127.0.0.1", "127.0.0.1");
    send(client, "short");
    while (batch.receive() == 0) {
      Thread.onSpinWait();
    }
    batch.nextReply().position(REPLY_BYTES);
    batch.addReply(0);
    echo(batch, 0);
    assertThrows(IOException.class, batch::send);
    assertEquals("short", receive(client));
  }

  @Test
  void aClosedSocketIsNotFound() throws Exception {
    batch("127.0.0.1");
    open.getFirst().close();
    InetSocketAddress gone = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port);
    assertThrows(IOException.class, () -> new DatagramBatch(gone, 1, 1));
  }

  @ParameterizedTest
  @CsvSource({"INET, 0.0.0.0, 127.0.0.5", "INET6, ::, 127.0.0.5", "INET6, ::, ::1"})
  void repliesComeFromTheAddressThatWasAsked(
      StandardProtocolFamily family, String bound, String asked) throws IOException {
    DatagramChannel channel = DatagramChannel.open(family);
    open.add(channel);
    channel.bind(new InetSocketAddress(InetAddress.ofLiteral(bound), 0));
    InetSocketAddress at = (InetSocketAddress) channel.getLocalAddress();
    port = at.getPort();
    // A connected socket drops the datagrams of other addresses.
    DatagramSocket client = client(asked.equals("::1") ? asked : "127.0.0.1", asked);
    send(client, "during the start");
    DatagramBatch batch = new DatagramBatch(at, REQUEST_BYTES, REPLY_BYTES);
    echoAll(batch, 1);
    assertEquals("during the start", receive(client));

    send(client, "deferred");
    assertEquals(1, batch.await());
    Consumer<ByteBuffer> late = batch.lateReply(0);
    DatagramSocket other = client("127.0.0.1", "127.0.0.6");
    send(other, "at once");
    echoAll(batch, 1);
    late.accept(StandardCharsets.US_ASCII.encode("late"));
    assertEquals("at once", receive(other));
    assertEquals("late", receive(client));

    Thread.ofPlatform().start(batch::stopWaiting);
    int _ = batch.await();
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.1", "::"})
  void aBatchFromOneHostAllocatesNothingForItsDatagrams(String bound) throws IOException {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    DatagramBatch batch = batch(bound);
    DatagramSocket client = client("127.0.0.1", "127.0.0.1");
    // The runtime allocates now and then while it compiles, so the best round counts.
    long least = Long.MAX_VALUE;
    for (int round = 0; round < 300; round++) {
      for (int i = 0; i < DatagramBatch.SIZE; i++) {
        send(client, "query");
      }
      long before = threads.getCurrentThreadAllocatedBytes();
      echoAll(batch, DatagramBatch.SIZE);
      least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
      for (int i = 0; i < DatagramBatch.SIZE; i++) {
        assertEquals("query", receive(client));
      }
    }
    // The JDK allocates 40 bytes for each of the two calls of the C library.
    assertTrue(least <= 128, least + " bytes");
  }

  private static void echoAll(DatagramBatch batch, int datagrams) throws IOException {
    int left = datagrams;
    while (left > 0) {
      int count = batch.receive();
      for (int i = 0; i < count; i++) {
        echo(batch, i);
      }
      batch.send();
      left -= count;
    }
  }

  private static void echo(DatagramBatch batch, int index) {
    InetAddress _ = batch.sender(index);
    ByteBuffer request = batch.request(index);
    batch.nextReply().put(request);
    batch.addReply(index);
  }

  private DatagramBatch batch(String address) throws IOException {
    DatagramChannel channel = DatagramChannel.open();
    open.add(channel);
    channel.bind(new InetSocketAddress(InetAddress.ofLiteral(address), 0));
    InetSocketAddress bound = (InetSocketAddress) channel.getLocalAddress();
    port = bound.getPort();
    return new DatagramBatch(bound, REQUEST_BYTES, REPLY_BYTES);
  }

  private DatagramSocket client(String from, String to) throws IOException {
    DatagramSocket socket = new DatagramSocket(0, InetAddress.ofLiteral(from));
    open.add(socket);
    socket.connect(InetAddress.ofLiteral(to), port);
    socket.setSoTimeout(50_000);
    return socket;
  }

  private static void send(DatagramSocket socket, String text) throws IOException {
    socket.send(new DatagramPacket(text.getBytes(StandardCharsets.US_ASCII), text.length()));
  }

  private static String receive(DatagramSocket socket) throws IOException {
    DatagramPacket packet = new DatagramPacket(new byte[100], 100);
    socket.receive(packet);
    return new String(packet.getData(), 0, packet.getLength(), StandardCharsets.US_ASCII);
  }
}
