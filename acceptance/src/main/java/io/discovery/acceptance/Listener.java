package io.discovery.acceptance;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/**
 * A TCP port of the loopback that accepts connections until it is closed, as a target for checks.
 */
public final class Listener implements AutoCloseable {
  private static final int BACKLOG = 64;

  private final ServerSocket socket;
  private final Thread thread;

  /** Opens the port, 0 for any. */
  public Listener(int port) throws IOException {
    this(InetAddress.getLoopbackAddress(), port);
  }

  /**
   * Opens the port at another loopback address. There it can always be opened again; at the usual
   * address the kernel may have given the port to an outgoing connection.
   */
  public Listener(InetAddress at, int port) throws IOException {
    socket = new ServerSocket();
    socket.setReuseAddress(true);
    socket.bind(new InetSocketAddress(at, port), BACKLOG);
    thread = Thread.ofVirtual().start(this::accept);
  }

  /** Returns the port. */
  public int port() {
    return socket.getLocalPort();
  }

  @Override
  public void close() throws IOException {
    socket.close();
    Unchecked.run(thread::join);
  }

  private void accept() {
    while (!socket.isClosed()) {
      try {
        socket.accept().close();
      } catch (IOException e) {
        // Closed, or the client disconnected; either ends only this connection.
      }
    }
  }
}
