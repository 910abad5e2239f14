package io.discovery.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/** The streams of a Unix domain socket, with the timeout that its channel lacks. */
final class UnixSocket {
  private final SocketChannel channel;
  private final int timeoutMillis;

  /**
   * @param timeoutMillis longest wait of one read or write; 0 for no limit
   */
  UnixSocket(Path path, int timeoutMillis) throws IOException {
    this.channel = SocketChannel.open(UnixDomainSocketAddress.of(path));
    this.timeoutMillis = timeoutMillis;
    channel.configureBlocking(false);
  }

  InputStream input() {
    return new InputStream() {
      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
      }

      @Override
      public int read(byte[] to, int offset, int length) throws IOException {
        int count;
        while ((count = channel.read(ByteBuffer.wrap(to, offset, length))) == 0 && length > 0) {
          await(SelectionKey.OP_READ);
        }
        return count;
      }
    };
  }

  /** Closing this stream leaves the socket open for the response. */
  OutputStream output() {
    return new OutputStream() {
      @Override
      public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
      }

      @Override
      public void write(byte[] from, int offset, int length) throws IOException {
        ByteBuffer rest = ByteBuffer.wrap(from, offset, length);
        while (rest.hasRemaining()) {
          if (channel.write(rest) == 0) {
            await(SelectionKey.OP_WRITE);
          }
        }
      }
    };
  }

  private void await(int operation) throws IOException {
    try (Selector selector = Selector.open()) {
      channel.register(selector, operation);
      if (selector.select(timeoutMillis) == 0) {
        close();
        throw new SocketTimeoutException("timed out");
      }
    }
  }

  void close() {
    try {
      channel.close();
    } catch (IOException e) {
      // Nothing is left to send or to receive.
    }
  }
}
