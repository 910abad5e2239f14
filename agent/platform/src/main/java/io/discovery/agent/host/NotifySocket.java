package io.discovery.agent.host;

import java.io.IOException;
import java.lang.foreign.AddressLayout;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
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
  private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT;
  private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG;
  private static final AddressLayout POINTER = ValueLayout.ADDRESS;

  private final MethodHandle sendto =
      CLibrary.function(
          "sendto", FunctionDescriptor.of(LONG, INT, POINTER, LONG, INT, POINTER, INT));
  private final MemorySegment state;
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
          "not an absolute path or @NAME of at most " + (PATH_SIZE - 1) + " bytes");
    }
    Arena arena = Arena.ofAuto();
    state = arena.allocate(CLibrary.STATE);
    // The terminating NUL of a path counts; an abstract name begins with a NUL instead.
    address = arena.allocate(PATH_OFFSET + path.length + (isAbstract ? 0 : 1), 8);
    address.set(ValueLayout.JAVA_SHORT, 0, (short) AF_UNIX);
    MemorySegment.copy(path, 0, address, ValueLayout.JAVA_BYTE, PATH_OFFSET, path.length);
    if (isAbstract) {
      address.set(ValueLayout.JAVA_BYTE, PATH_OFFSET, (byte) 0);
    }
    try {
      MethodHandle socket = CLibrary.function("socket", FunctionDescriptor.of(INT, INT, INT, INT));
      descriptor = (int) socket.invokeExact(state, AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    } catch (Throwable e) {
      throw CLibrary.unexpected(e);
    }
    if (descriptor < 0) {
      throw new IOException("socket cannot be opened: errno " + errno());
    }
  }

  /** Sends one datagram; returns false if the receiver's queue is full. */
  boolean send(String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    long sent;
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment copy = arena.allocate(bytes.length);
      MemorySegment.copy(bytes, 0, copy, ValueLayout.JAVA_BYTE, 0, bytes.length);
      int length = (int) address.byteSize();
      int flags = MSG_DONTWAIT | MSG_NOSIGNAL;
      sent =
          (long)
              sendto.invokeExact(
                  state, descriptor, copy, (long) bytes.length, flags, address, length);
    } catch (Throwable e) {
      throw CLibrary.unexpected(e);
    }
    if (sent < 0 && errno() != EAGAIN) {
      throw new IOException("errno " + errno());
    }
    return sent >= 0;
  }

  private int errno() {
    return CLibrary.errno(state);
  }
}
