package io.discovery.os;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;

/**
 * Sends datagrams to a Unix domain socket (unix(7), sendto(2)), which Java's channels do not
 * support. Never blocks. Used by one thread at a time.
 */
final class NotifySocket {
  private static final int AF_UNIX = 1;
  private static final int SOCK_DGRAM = 2;
  private static final int SOCK_CLOEXEC = 0x80000;
  private static final int MSG_DONTWAIT = 0x40;
  private static final int MSG_NOSIGNAL = 0x4000;
  private static final int EAGAIN = 11;

  /** Offset of the path in a sockaddr_un, and the size of its field. */
  private static final int PATH_OFFSET = 2;

  private static final int PATH_SIZE = 108;

  private final CFunction sendto = new CFunction("sendto");
  private final MemorySegment address;
  private final int descriptor;

  /**
   * Opens a socket that sends to one address. The socket stays open until the process ends.
   *
   * @param to an absolute path or, after {@code @}, a name in the abstract namespace
   */
  NotifySocket(String to) throws IOException {
    byte[] path = to.getBytes(StandardCharsets.UTF_8);
    boolean isAbstract = to.startsWith("@");
    if ((!isAbstract && !to.startsWith("/")) || path.length < 2 || path.length >= PATH_SIZE) {
      throw new IOException(
          "NOTIFY_SOCKET must begin with \"/\" or \"@\", and be 2 to "
              + (PATH_SIZE - 1)
              + " bytes long");
    }
    // The terminating NUL of a path counts; an abstract name begins with a NUL instead.
    address = Arena.global().allocate(PATH_OFFSET + path.length + (isAbstract ? 0 : 1), Long.BYTES);
    if (isAbstract) {
      path[0] = 0;
    }
    CFunction.fields(address).putShort((short) AF_UNIX).put(path);
    CFunction socket = new CFunction("socket");
    descriptor = socket.call(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (descriptor < 0) {
      throw new IOException("socket cannot be opened: errno " + socket.errno());
    }
  }

  /** Sends one datagram; returns false if the receiver's queue is full. */
  boolean send(String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    long sent;
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment copy = arena.allocate(bytes.length);
      CFunction.fields(copy).put(bytes);
      int flags = MSG_DONTWAIT | MSG_NOSIGNAL;
      sent =
          sendto.callLong(
              descriptor,
              copy.address(),
              bytes.length,
              flags,
              address.address(),
              address.byteSize());
    }
    if (sent < 0 && sendto.errno() != EAGAIN) {
      throw new IOException("sending failed with errno " + sendto.errno());
    }
    return sent >= 0;
  }
}
