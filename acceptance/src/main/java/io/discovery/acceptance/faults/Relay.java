package io.discovery.acceptance.faults;

import io.discovery.acceptance.Unchecked;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Callable;

/** Listens at a port of the loopback and forwards connections in both directions. */
final class Relay implements AutoCloseable {
  private static final int CHUNK = 16 * 1024;

  private final ServerSocketChannel listener;
  private final Callable<SocketChannel> target;

  Relay(int port, Callable<SocketChannel> target) {
    this.target = target;
    InetSocketAddress at = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    listener = Unchecked.get(() -> ServerSocketChannel.open().bind(at));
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
    try (accepted;
        SocketChannel outbound = target.call()) {
      Thread inbound = Thread.ofVirtual().start(() -> carry(outbound, accepted));
      carry(accepted, outbound);
      inbound.join();
    } catch (Exception e) {
      // The client sees a closed connection.
    }
  }

  /** Copies until one side closes, which closes both. */
  private static void carry(SocketChannel from, SocketChannel to) {
    ByteBuffer chunk = ByteBuffer.allocate(CHUNK);
    try (from;
        to) {
      while (from.read(chunk) >= 0) {
        chunk.flip();
        while (chunk.hasRemaining()) {
          to.write(chunk);
        }
        chunk.clear();
      }
    } catch (IOException e) {
      // Handled like the end of the connection.
    }
  }

  @Override
  public void close() {
    Unchecked.run(listener::close);
  }
}
