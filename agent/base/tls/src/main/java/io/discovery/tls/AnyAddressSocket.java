package io.discovery.tls;

import io.discovery.os.HostConnections;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;

/**
 * A socket that tries all addresses of the host to which the JDK's HTTPS client connects it. An
 * ordinary socket allows only one attempt, so this one passes its calls to the one that succeeded.
 * Options take effect only after it has connected.
 */
final class AnyAddressSocket extends Socket {
  AnyAddressSocket() throws SocketException {
    super(new Delegate());
  }

  private static final class Delegate extends SocketImpl {
    private volatile Socket socket = new Socket(Proxy.NO_PROXY);

    @Override
    protected void create(boolean stream) {
      // Each attempt creates its own socket.
    }

    @Override
    protected void connect(SocketAddress endpoint, int timeout) throws IOException {
      InetSocketAddress to = (InetSocketAddress) endpoint;
      socket.close();
      socket = HostConnections.open(to.getHostString(), to.getPort(), timeout);
      address = socket.getInetAddress();
      port = socket.getPort();
      localport = socket.getLocalPort();
    }

    @Override
    protected void connect(String host, int port) throws IOException {
      connect(InetSocketAddress.createUnresolved(host, port), 0);
    }

    @Override
    protected void connect(InetAddress host, int port) throws IOException {
      connect(new InetSocketAddress(host, port), 0);
    }

    @Override
    protected void bind(InetAddress host, int port) throws IOException {
      throw new SocketException("this socket can only connect");
    }

    @Override
    protected void listen(int backlog) throws IOException {
      throw new SocketException("this socket can only connect");
    }

    @Override
    protected void accept(SocketImpl accepted) throws IOException {
      throw new SocketException("this socket can only connect");
    }

    @Override
    protected InputStream getInputStream() throws IOException {
      return socket.getInputStream();
    }

    @Override
    protected OutputStream getOutputStream() throws IOException {
      return socket.getOutputStream();
    }

    @Override
    protected int available() throws IOException {
      return socket.getInputStream().available();
    }

    @Override
    protected void sendUrgentData(int data) throws IOException {
      socket.sendUrgentData(data);
    }

    @Override
    protected void shutdownInput() throws IOException {
      socket.shutdownInput();
    }

    @Override
    protected void shutdownOutput() throws IOException {
      socket.shutdownOutput();
    }

    @Override
    protected void close() throws IOException {
      socket.close();
    }

    @Override
    public void setOption(int option, Object value) throws SocketException {
      switch (option) {
        case SO_TIMEOUT -> socket.setSoTimeout((Integer) value);
        case TCP_NODELAY -> socket.setTcpNoDelay((Boolean) value);
        default -> throw new SocketException("unsupported socket option " + option);
      }
    }

    @Override
    public Object getOption(int option) throws SocketException {
      return switch (option) {
        case SO_TIMEOUT -> socket.getSoTimeout();
        case TCP_NODELAY -> socket.getTcpNoDelay();
        case SO_LINGER -> socket.getSoLinger();
        case SO_BINDADDR -> socket.getLocalAddress();
        default -> throw new SocketException("unsupported socket option " + option);
      };
    }
  }
}
