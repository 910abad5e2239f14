package io.discovery.acceptance.hosts;

import io.discovery.freeports.Ports;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** A port on a host of one form, which notes at which address a client has arrived. */
final class Target implements Closeable {
  /** What a client must do to have arrived. */
  enum Arrival {
    CONNECTS,
    SENDS,
    COMPLETES_HANDSHAKE,
    SENDS_OVER_TLS,
    SENDS_DATAGRAM
  }

  final String kind;
  final HostForm form;
  final int port = Ports.free();
  private final Arrival arrival;
  private final SSLContext tls;
  private final List<Closeable> sockets = new ArrayList<>();
  private final Set<InetAddress> reached = ConcurrentHashMap.newKeySet();

  Target(String kind, HostForm form, Arrival arrival, SSLContext tls) {
    this.kind = kind;
    this.form = form;
    this.arrival = arrival;
    this.tls = tls;
    try {
      listen(form.listener());
      if (form == HostForm.MOVES) {
        listen(InetAddress.ofLiteral(HostForm.MOVED));
      } else if (form == HostForm.FIRST_IS_SILENT) {
        dropPackets(InetAddress.ofLiteral(HostForm.SILENT));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  String address() {
    return form.host + ":" + port;
  }

  boolean wasReached(boolean moved) {
    return reached.contains(
        moved && form == HostForm.MOVES ? InetAddress.ofLiteral(HostForm.MOVED) : form.listener());
  }

  /** Linux does not answer for a listener whose queue is full. */
  private void dropPackets(InetAddress at) throws IOException {
    sockets.add(new DatagramSocket(port, at));
    sockets.add(new ServerSocket(port, 1, at));
    for (int i = 0; i < 3; i++) {
      SocketChannel waiting = SocketChannel.open();
      sockets.add(waiting);
      waiting.configureBlocking(false);
      waiting.connect(new InetSocketAddress(at, port));
    }
  }

  private void listen(InetAddress at) throws IOException {
    if (arrival == Arrival.SENDS_DATAGRAM) {
      DatagramSocket socket = new DatagramSocket(port, at);
      sockets.add(socket);
      Thread.ofVirtual().start(() -> receive(socket));
    } else {
      ServerSocket socket = new ServerSocket(port, 0, at);
      sockets.add(socket);
      Thread.ofVirtual().start(() -> accept(socket));
    }
  }

  private void receive(DatagramSocket socket) {
    try {
      DatagramPacket packet = new DatagramPacket(new byte[1], 1);
      socket.receive(packet);
      reached.add(socket.getLocalAddress());
    } catch (IOException e) {
      // The test has ended.
    }
  }

  private void accept(ServerSocket listener) {
    try {
      while (true) {
        Socket client = listener.accept();
        Thread.ofVirtual().start(() -> serve(client, listener.getInetAddress()));
      }
    } catch (IOException e) {
      // The test has ended.
    }
  }

  /** Answers with a failure, so that a client with a list of hosts goes on to the next one. */
  private void serve(Socket client, InetAddress at) {
    try (client;
        Socket socket = secured(client)) {
      boolean sends = arrival == Arrival.SENDS || arrival == Arrival.SENDS_OVER_TLS;
      if (!sends || socket.getInputStream().read(new byte[1 << 14]) > 0) {
        reached.add(at);
        String answer = "HTTP/1.1 500 Failed\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";
        socket.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
      }
    } catch (IOException e) {
      // The client has refused the certificate, or has gone.
    }
  }

  private Socket secured(Socket client) throws IOException {
    if (arrival != Arrival.COMPLETES_HANDSHAKE && arrival != Arrival.SENDS_OVER_TLS) {
      return client;
    }
    SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket(client, null, true);
    socket.setHandshakeApplicationProtocolSelector((_, offered) -> offered.getFirst());
    socket.startHandshake();
    return socket;
  }

  @Override
  public String toString() {
    return kind + " to " + address();
  }

  @Override
  public void close() throws IOException {
    for (Closeable each : sockets) {
      each.close();
    }
  }
}
