package io.discovery.agent.dns;

import io.discovery.dns.DnsResponder;
import io.discovery.os.vertx.NettyChannels;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import io.vertx.core.parsetools.RecordParser;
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

  private final RecordParser parser;

  /** Whether the next part is a query; otherwise it is the length of one. */
  private boolean inQuery;

  private int expected = LENGTH_BYTES;
  private long lastComplete = System.nanoTime();

  TcpConnection(NetSocket socket, TcpListener listener) {
    this.socket = socket;
    this.listener = listener;
    socket.setWriteQueueMaxSize(MAX_UNSENT);
    parser = RecordParser.newFixed(LENGTH_BYTES, socket);
    parser.exceptionHandler(_ -> abort()).handler(this::receive);
    socket.drainHandler(_ -> drained());
  }

  /** Time at which the last query was complete and its response sent, in nanoseconds. */
  long lastComplete() {
    return lastComplete;
  }

  /** Closes the connection immediately. */
  void abort() {
    parser.pause();
    NettyChannels.abort(socket);
  }

  private void receive(Buffer part) {
    if (part.length() < expected) {
      // The client has closed the connection in the middle of a query.
      return;
    }
    expected = inQuery ? LENGTH_BYTES : part.getUnsignedShort(0);
    if (expected == 0 || expected > DnsResponder.MAX_QUERY) {
      abort();
      return;
    }
    parser.fixedSizeMode(expected);
    inQuery = !inQuery;
    if (!inQuery) {
      answer(part);
    }
  }

  private void answer(Buffer query) {
    Buffer answer = listener.respond(ByteBuffer.wrap(query.getBytes()), this);
    if (answer == null) {
      abort();
    } else if (answer.length() > 0) {
      var _ = send(answer);
    }
  }

  private void drained() {
    queryCompleted();
    parser.resume();
  }

  /** The address of the client. */
  InetAddress client() {
    return ((InetSocketAddress) NettyChannels.of(socket).remoteAddress()).getAddress();
  }

  /** Completes when the response has been written. */
  Future<Void> send(Buffer answer) {
    Future<Void> written = socket.write(answer);
    if (socket.writeQueueFull()) {
      parser.pause();
    } else {
      queryCompleted();
    }
    return written;
  }

  private void queryCompleted() {
    lastComplete = System.nanoTime();
    listener.completed(this);
  }
}
