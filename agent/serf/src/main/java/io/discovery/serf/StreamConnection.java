package io.discovery.serf;

import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.StreamMessage;
import io.discovery.gossip.wire.MalformedMessage;
import io.discovery.gossip.wire.StreamMessageReader;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/** One stream with one request and one answer. Only the gossip thread uses it. */
final class StreamConnection {
  /** Which side opened the stream, and whether an answer follows. */
  enum Kind {
    /** Another member sends a request. */
    INCOMING,
    /** This member sends a request. */
    REQUEST,
    /** This member sends a message without an answer. */
    ONE_WAY
  }

  final Kind kind;
  final long id;
  final Endpoint other;
  final long until;

  /** Whether a key was required when the stream was opened. */
  final boolean requiresKey;

  private final SocketChannel channel;
  private final SelectionKey key;
  private final StreamMessageReader reader;
  private @Nullable ByteBuffer unsent;
  private long received;

  /**
   * @param id unique among streams of its kind
   * @param key selection key of the channel, without any interest yet
   * @param until deadline by the clock of the thread
   */
  StreamConnection(Kind kind, long id, Endpoint other, SelectionKey key, Codec codec, long until) {
    this.kind = kind;
    this.id = id;
    this.other = other;
    this.channel = (SocketChannel) key.channel();
    this.key = key;
    reader = codec.reader();
    requiresKey = codec.requiresKey();
    this.until = until;
  }

  InetSocketAddress local() {
    return (InetSocketAddress) channel.socket().getLocalSocketAddress();
  }

  /** Returns the number of received bytes; at most as many are buffered. */
  long received() {
    return received;
  }

  /** Whether a message is not sent completely yet. */
  boolean isSending() {
    return unsent != null;
  }

  /** Sends a message as soon as the channel accepts it; see {@link #write}. */
  void send(byte[] message) {
    unsent = ByteBuffer.wrap(message);
    key.interestOps(
        channel.isConnectionPending() ? SelectionKey.OP_CONNECT : SelectionKey.OP_WRITE);
  }

  /**
   * Continues to connect or to write.
   *
   * @return whether the message is sent completely
   */
  boolean write() throws IOException {
    ByteBuffer left = unsent;
    if (left == null || (channel.isConnectionPending() && !channel.finishConnect())) {
      return false;
    }
    int _ = channel.write(left);
    if (left.hasRemaining()) {
      key.interestOps(SelectionKey.OP_WRITE);
      return false;
    }
    unsent = null;
    return true;
  }

  /** Waits for a message of the other side. */
  void awaitMessage() {
    key.interestOps(SelectionKey.OP_READ);
  }

  /**
   * Reads the received bytes.
   *
   * @param buffer buffer to read into; free again afterwards
   * @return the message, or null if it is not complete
   */
  @Nullable StreamMessage read(ByteBuffer buffer) throws IOException, MalformedMessage {
    int length = channel.read(buffer.clear());
    if (length < 0) {
      throw new EOFException(
          "the other side closed the connection without an answer, as an agent with another gossip"
              + " key (\"encrypt\") does");
    }
    received += length;
    return reader.read(buffer.flip());
  }

  /** Closes the stream. */
  void close() {
    try {
      channel.close();
    } catch (IOException e) {
      // The stream is unusable in any case.
    }
  }
}
