package io.discovery.acceptance.faults;

import io.discovery.acceptance.Unchecked;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/** Listens at an address and forwards connections in both directions. */
final class Relay implements AutoCloseable {
  private static final int CHUNK = 16 * 1024;

  private final ServerSocketChannel listener;
  private final Route route;

  /** Delays one direction of a connection while a fault affects it. */
  interface Hold {
    Hold NOTHING = () -> {};

    void await() throws InterruptedException;
  }

  /**
   * The target of a connection.
   *
   * @param outbound called before each chunk to the target
   * @param inbound called before each chunk from the target
   */
  record Upstream(SocketChannel socket, Hold outbound, Hold inbound) {}

  /** Determines the target of a connection. */
  interface Route {
    Upstream from(SocketChannel accepted) throws IOException;
  }

  Relay(InetSocketAddress at, Route route) {
    this.route = route;
    try {
      listener = ServerSocketChannel.open().bind(at);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot listen at " + at, e);
    }
    var _ = Thread.ofVirtual().start(this::listen);
  }

  private void listen() {
    try {
      while (true) {
        SocketChannel accepted = listener.accept();
        var _ = Thread.ofVirtual().start(() -> connect(accepted));
      }
    } catch (IOException e) {
      // The listener was closed.
    }
  }

  private void connect(SocketChannel accepted) {
    try (accepted) {
      Upstream upstream = route.from(accepted);
      try (SocketChannel outbound = upstream.socket()) {
        Thread inbound =
            Thread.ofVirtual().start(() -> carry(outbound, accepted, upstream.inbound()));
        carry(accepted, outbound, upstream.outbound());
        inbound.join();
      }
    } catch (IOException | InterruptedException e) {
      // The client sees a closed connection.
    }
  }

  /** Copies until one side closes, which closes both. */
  private static void carry(SocketChannel from, SocketChannel to, Hold hold) {
    ByteBuffer chunk = ByteBuffer.allocate(CHUNK);
    try (from;
        to) {
      while (from.read(chunk) >= 0) {
        hold.await();
        chunk.flip();
        while (chunk.hasRemaining()) {
          to.write(chunk);
        }
        chunk.clear();
      }
    } catch (IOException | InterruptedException e) {
      // Handled like the end of the connection.
    }
  }

  @Override
  public void close() {
    Unchecked.run(listener::close);
  }
}
