package io.discovery.agent.dns;

import io.discovery.dns.DnsResponder;
import io.discovery.os.NettyChannels;
import io.netty.channel.Channel;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/**
 * One TCP connection. Each message follows its length in two bytes (RFC 7766 §8). Only the event
 * loop of the listener uses this class.
 */
final class TcpConnection {
  /**
   * Maximum size of unsent responses, in bytes. Above it, no query is read until the client has
   * received some of them. So one client uses about this much memory and one response, however many
   * queries it sends at once.
   */
  private static final int MAX_UNSENT = 128 << 10;

  private static final int LENGTH_BYTES = 2;

  private final NetSocket socket;
  private final TcpListener listener;

  /** The received part of the current query, including its length. */
  private final ByteBuffer partial = ByteBuffer.allocate(LENGTH_BYTES + DnsResponder.MAX_QUERY);

  private long lastComplete = System.nanoTime();
  private Buffer received = Buffer.buffer();
  private int receivedAt;

  TcpConnection(NetSocket socket, TcpListener listener) {
    this.socket = socket;
    this.listener = listener;
    socket.setWriteQueueMaxSize(MAX_UNSENT);
    socket.handler(this::receive);
    socket.drainHandler(_ -> drained());
    socket.exceptionHandler(_ -> abort());
  }

  /** Time at which the last query was complete and its response sent, in nanoseconds. */
  long lastComplete() {
    return lastComplete;
  }

  /** Closes the connection immediately. */
  void abort() {
    NettyChannels.abort(socket);
  }

  private void receive(Buffer bytes) {
    received = bytes;
    receivedAt = 0;
    answerReceived();
  }

  private void drained() {
    queryCompleted();
    answerReceived();
    if (!socket.writeQueueFull()) {
      socket.resume();
    }
  }

  /** Answers the received queries as long as the client reads the responses. */
  private void answerReceived() {
    while (receivedAt < received.length()) {
      if (socket.writeQueueFull()) {
        socket.pause();
        return;
      }
      if (!takeQuery()) {
        return;
      }
    }
  }

  /**
   * Adds received bytes to the current query and answers it when it is complete. Returns false if
   * the connection was closed.
   */
  private boolean takeQuery() {
    boolean lengthKnown = partial.position() >= LENGTH_BYTES;
    int length = lengthKnown ? partial.getShort(0) & 0xFFFF : 0;
    int wanted = LENGTH_BYTES + length;
    int take = Math.min(wanted - partial.position(), received.length() - receivedAt);
    received.getBytes(receivedAt, receivedAt + take, partial.array(), partial.position());
    partial.position(partial.position() + take);
    receivedAt += take;
    if (partial.position() < wanted) {
      return true;
    }
    if (lengthKnown) {
      return answer();
    }
    int announced = partial.getShort(0) & 0xFFFF;
    if (announced == 0 || announced > DnsResponder.MAX_QUERY) {
      abort();
      return false;
    }
    return true;
  }

  private boolean answer() {
    Buffer answer = listener.respond(partial.flip().position(LENGTH_BYTES), this);
    partial.clear();
    if (answer == null) {
      abort();
      return false;
    }
    if (answer.length() > 0) {
      var _ = send(answer);
    }
    return true;
  }

  /** The address of the client. */
  InetAddress client() {
    Channel channel = NettyChannels.of(socket);
    return ((InetSocketAddress) channel.remoteAddress()).getAddress();
  }

  /** Completes when the response has been written. */
  Future<Void> send(Buffer answer) {
    Future<Void> written = socket.write(answer);
    if (!socket.writeQueueFull()) {
      queryCompleted();
    }
    return written;
  }

  private void queryCompleted() {
    lastComplete = System.nanoTime();
    listener.completed(this);
  }
}
