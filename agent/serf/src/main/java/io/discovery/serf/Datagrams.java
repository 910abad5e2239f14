package io.discovery.serf;

import io.discovery.gossip.message.Endpoint;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;

/**
 * Sends and receives packets. Only the gossip thread uses it, except for {@link #bind} and {@link
 * #collectMetrics}.
 */
final class Datagrams implements AutoCloseable {
  /**
   * Receive buffer of the operating system for the time in which the thread is busy, bytes: some
   * thousand packets. Further packets are dropped.
   */
  private static final int RECEIVE_BUFFER = 2 << 20;

  /** Longest UDP packet, bytes; other implementations may be configured to send such packets. */
  private static final int MAX_PACKET = 65_535;

  /** Limit of packets that are processed in one turn: some milliseconds of work. */
  private static final int MAX_PER_ITERATION = 256;

  private final DatagramChannel channel;
  private final ByteBuffer received = ByteBuffer.allocate(MAX_PACKET);
  private final LongAdder packetsIn = new LongAdder();
  private final LongAdder bytesIn = new LongAdder();
  private final LongAdder packetsOut = new LongAdder();
  private final LongAdder bytesOut = new LongAdder();

  private Datagrams(DatagramChannel channel) {
    this.channel = channel;
  }

  static Datagrams bind(InetSocketAddress at) throws IOException {
    DatagramChannel channel =
        DatagramChannel.open(
            at.getAddress() instanceof Inet4Address
                ? StandardProtocolFamily.INET
                : StandardProtocolFamily.INET6);
    try {
      channel.setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BUFFER);
      channel.bind(at);
      channel.configureBlocking(false);
      return new Datagrams(channel);
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  void register(Selector selector) throws IOException {
    channel.register(selector, SelectionKey.OP_READ);
  }

  /** Reads the packets that have arrived. Each is valid until its handler returns. */
  void receive(BiConsumer<Endpoint, ByteBuffer> handler) throws IOException {
    for (int i = 0; i < MAX_PER_ITERATION; i++) {
      received.clear();
      if (!(channel.receive(received) instanceof InetSocketAddress from)) {
        return;
      }
      packetsIn.increment();
      bytesIn.add(received.flip().remaining());
      handler.accept(new Endpoint(from.getAddress(), from.getPort()), received);
    }
  }

  /** Sends a packet, or drops it if there is no route or no buffer: the protocol expects losses. */
  void send(Endpoint to, byte[] packet) {
    packetsOut.increment();
    bytesOut.add(packet.length);
    try {
      int _ = channel.send(ByteBuffer.wrap(packet), new InetSocketAddress(to.address(), to.port()));
    } catch (IOException | RuntimeException e) {
      System.getLogger("io.discovery.gossip")
          .log(System.Logger.Level.DEBUG, () -> "packet not sent to=" + to + " why=" + e);
    }
  }

  /** Thread-safe. */
  void collectMetrics(MetricValues metrics) {
    metrics.add(Metric.GOSSIP_PACKETS, packetsIn.sum(), "in");
    metrics.add(Metric.GOSSIP_PACKETS, packetsOut.sum(), "out");
    metrics.add(Metric.GOSSIP_BYTES, bytesIn.sum(), "in");
    metrics.add(Metric.GOSSIP_BYTES, bytesOut.sum(), "out");
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
