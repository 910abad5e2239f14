package io.discovery.os;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Receives several datagrams with one system call, and sends the replies with another one
 * (recvmmsg(2), sendmmsg(2)), which Java's channels cannot. Allocates nothing for a datagram from
 * the same host as the one before. A reply has the address to which its request was sent, also on a
 * wildcard address.
 *
 * <p>Used by one thread, unless a method says otherwise. It borrows the descriptor of a channel, so
 * the channel must not be closed during a call, and the batch not be used afterwards.
 */
public final class DatagramBatch {
  /** Most datagrams of one call. A reply waits for the others: some tens of microseconds. */
  public static final int SIZE = 32;

  private static final int AF_INET = 2;
  private static final int AF_INET6 = 10;
  private static final int SOL_SOCKET = 1;
  private static final int SO_TYPE = 3;
  private static final int SOCK_DGRAM = 2;
  private static final int MSG_DONTWAIT = 0x40;
  private static final int MSG_WAITFORONE = 0x10000;
  private static final int SHUT_RD = 0;
  private static final int EINTR = 4;

  /** Descriptors that are searched. Listeners open theirs at the start, so these are low. */
  private static final int SEARCHED = 1 << 14;

  // Sizes and offsets on 64-bit Linux: struct mmsghdr and struct iovec.
  private static final int HEADER_BYTES = 64;
  private static final int NAME_LENGTH_AT = 8;
  private static final int VECTOR_AT = 16;
  private static final int VECTOR_COUNT_AT = 24;
  private static final int CONTROL_AT = 32;
  private static final int CONTROL_LENGTH_AT = 40;
  private static final int LENGTH_AT = 56;
  private static final int VECTOR_BYTES = 16;
  private static final int VECTOR_LENGTH_AT = 8;

  // sockaddr_in and sockaddr_in6
  private static final int NAME_BYTES = 28;
  private static final int PORT_AT = 2;
  private static final int IPV4_AT = 4;
  private static final int IPV6_AT = 8;
  private static final int SCOPE_AT = 24;

  private final CFunction recvmmsg = new CFunction("recvmmsg");
  private final CFunction sendmmsg = new CFunction("sendmmsg");
  private final int descriptor;
  private final long[] receiveArguments;
  private final long[] awaitArguments;
  private final long[] sendArguments;
  private final ByteBuffer[] names = slices(SIZE, NAME_BYTES);
  private final long[] nameAddresses = new long[SIZE];
  private final boolean wildcard;
  private final ByteBuffer[] controls = slices(SIZE, PacketInfo.BYTES);
  private final long[] controlAddresses = new long[SIZE];
  private final LateReplies late;

  /** Number of headers that the kernel has changed, or that were never set. */
  private int used = SIZE;

  private final Messages received;
  private final Messages replies;
  private int replyCount;
  private final ByteBuffer lastName = ByteBuffer.allocate(NAME_BYTES);
  private @Nullable InetAddress lastSender;

  /** An array of {@code mmsghdr}, followed by one {@code iovec} for each. */
  private static final class Messages {
    final ByteBuffer headers =
        ByteBuffer.allocateDirect(SIZE * (HEADER_BYTES + VECTOR_BYTES))
            .order(ByteOrder.nativeOrder());
    final long address = addressOf(headers);
    final ByteBuffer[] buffers;

    Messages(int count, int bytes) {
      buffers = slices(count, bytes);
      for (int i = 0; i < count; i++) {
        headers.putLong(i * HEADER_BYTES + VECTOR_AT, address + vector(i));
        headers.putLong(i * HEADER_BYTES + VECTOR_COUNT_AT, 1);
        headers.putLong(vector(i), addressOf(buffers[i]));
        setLength(i, bytes);
      }
    }

    private static int vector(int index) {
      return SIZE * HEADER_BYTES + index * VECTOR_BYTES;
    }

    void setLength(int index, int bytes) {
      headers.putLong(vector(index) + VECTOR_LENGTH_AT, bytes);
    }

    void setName(int index, long name, int bytes) {
      headers.putLong(index * HEADER_BYTES, name);
      headers.putInt(index * HEADER_BYTES + NAME_LENGTH_AT, bytes);
    }

    int nameLength(int index) {
      return headers.getInt(index * HEADER_BYTES + NAME_LENGTH_AT);
    }

    void setControl(int index, long control, int bytes) {
      headers.putLong(index * HEADER_BYTES + CONTROL_AT, control);
      headers.putLong(index * HEADER_BYTES + CONTROL_LENGTH_AT, bytes);
    }

    int controlLength(int index) {
      return (int) headers.getLong(index * HEADER_BYTES + CONTROL_LENGTH_AT);
    }
  }

  /** Sends single replies with memory of its own, because other threads do so. */
  private static final class LateReplies {
    private final CFunction sendmsg = new CFunction("sendmsg");
    private final ByteBuffer name = ByteBuffer.allocateDirect(NAME_BYTES);
    private final ByteBuffer control = ByteBuffer.allocateDirect(PacketInfo.BYTES);
    private final Messages message;

    LateReplies(int bytes) {
      message = new Messages(1, bytes);
    }

    synchronized void send(int descriptor, byte[] to, byte[] from, ByteBuffer reply) {
      message.setName(0, addressOf(name.put(0, to)), to.length);
      message.setControl(0, addressOf(control.put(0, from)), from.length);
      message.setLength(0, message.buffers[0].clear().put(reply).position());
      int _ = sendmsg.call(descriptor, message.address, MSG_DONTWAIT);
    }
  }

  /**
   * Creates a batch for the UDP socket of this process that is bound to an address.
   *
   * @param requestBytes longer datagrams are cut to this size
   * @param replyBytes size of the longest reply
   * @throws IOException if there is no such socket
   */
  public DatagramBatch(InetSocketAddress bound, int requestBytes, int replyBytes)
      throws IOException {
    descriptor = descriptor(bound);
    wildcard = bound.getAddress().isAnyLocalAddress();
    if (wildcard) {
      PacketInfo.enable(descriptor, bound.getAddress() instanceof Inet6Address);
    }
    received = new Messages(SIZE, requestBytes);
    replies = new Messages(SIZE, replyBytes);
    late = new LateReplies(replyBytes);
    for (int i = 0; i < SIZE; i++) {
      controlAddresses[i] = addressOf(controls[i].order(ByteOrder.nativeOrder()));
      nameAddresses[i] = addressOf(names[i].order(ByteOrder.nativeOrder()));
    }
    receiveArguments = new long[] {descriptor, received.address, SIZE, MSG_DONTWAIT};
    awaitArguments = new long[] {descriptor, received.address, SIZE, MSG_WAITFORONE};
    sendArguments = new long[] {descriptor, 0, 0};
  }

  /** A channel does not tell its descriptor, so this asks each one for its type and address. */
  private static int descriptor(InetSocketAddress bound) throws IOException {
    CFunction getsockopt = new CFunction("getsockopt");
    CFunction getsockname = new CFunction("getsockname");
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment result = arena.allocate(NAME_BYTES, Integer.BYTES);
      MemorySegment size = arena.allocate(Integer.BYTES, Integer.BYTES);
      ByteBuffer value = CFunction.fields(result);
      ByteBuffer length = CFunction.fields(size);
      for (int each = 0; each < SEARCHED; each++) {
        length.putInt(0, Integer.BYTES);
        boolean datagrams =
            getsockopt.call(each, SOL_SOCKET, SO_TYPE, result.address(), size.address()) == 0
                && value.getInt(0) == SOCK_DGRAM;
        length.putInt(0, NAME_BYTES);
        if (datagrams
            && getsockname.call(each, result.address(), size.address()) == 0
            && (value.getShort(0) == AF_INET || value.getShort(0) == AF_INET6)
            && bound.equals(new InetSocketAddress(address(value), port(value)))) {
          return each;
        }
      }
    }
    throw new IOException("this process has no UDP socket at " + bound);
  }

  /** Takes the datagrams that have arrived, and returns their number. Never blocks. */
  public int receive() {
    // A lasting error also fails the next call of the channel, which reports it.
    return Math.max(0, take(receiveArguments));
  }

  /** Like {@link #receive}, but waits for a datagram, a signal or {@link #stopWaiting}. */
  public int await() throws IOException {
    int count = take(awaitArguments);
    if (count < 0 && recvmmsg.errno() != EINTR) {
      throw new IOException("cannot receive UDP datagrams (errno " + recvmmsg.errno() + ")");
    }
    return Math.max(0, count);
  }

  /** Ends this and every later {@link #await}, whose result is then invalid. Any thread. */
  public void stopWaiting() {
    // Linux reports that the socket is not connected, and wakes its readers nevertheless.
    int _ = new CFunction("shutdown").call(descriptor, SHUT_RD);
  }

  private int take(long[] arguments) {
    replyCount = 0;
    for (int i = 0; i < used; i++) {
      received.setName(i, nameAddresses[i], NAME_BYTES);
      if (wildcard) {
        received.setControl(i, controlAddresses[i], PacketInfo.BYTES);
      }
    }
    used = recvmmsg.call(arguments);
    return used;
  }

  /** Returns a datagram of the last {@link #receive}. */
  public ByteBuffer request(int index) {
    int length = received.headers.getInt(index * HEADER_BYTES + LENGTH_AT);
    return received.buffers[index].clear().limit(length);
  }

  /** Returns the host that has sent a datagram. */
  public InetAddress sender(int index) {
    ByteBuffer name = names[index];
    InetAddress sender = lastSender;
    if (sender == null || !isLastSender(name)) {
      sender = address(name);
      lastSender = sender;
      lastName.put(0, name, 0, NAME_BYTES);
    }
    return sender;
  }

  private boolean isLastSender(ByteBuffer name) {
    for (int at = IPV4_AT; at < NAME_BYTES; at++) {
      if (name.get(at) != lastName.get(at)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns what sends the reply to a datagram later, on any thread. A reply that the kernel
   * refuses is lost like any other datagram.
   */
  public Consumer<ByteBuffer> lateReply(int index) {
    byte[] to = new byte[received.nameLength(index)];
    names[index].get(0, to);
    byte[] from = new byte[received.controlLength(index)];
    PacketInfo.prepareReply(controls[index]);
    controls[index].get(0, from);
    return reply -> late.send(descriptor, to, from, reply);
  }

  /** Returns the empty buffer for the next reply. */
  public ByteBuffer nextReply() {
    return replies.buffers[replyCount].clear();
  }

  /** Adds the bytes that were put into {@link #nextReply} as the reply to a datagram. */
  public void addReply(int index) {
    replies.setName(replyCount, nameAddresses[index], received.nameLength(index));
    if (wildcard) {
      PacketInfo.prepareReply(controls[index]);
      replies.setControl(replyCount, controlAddresses[index], received.controlLength(index));
    }
    replies.setLength(replyCount, replies.buffers[replyCount].position());
    replyCount++;
  }

  /**
   * Sends the added replies.
   *
   * @throws IOException if the kernel has refused one of them; the others are sent
   */
  public void send() throws IOException {
    int errno = 0;
    int next = 0;
    while (next < replyCount) {
      sendArguments[1] = replies.address + (long) next * HEADER_BYTES;
      sendArguments[2] = (long) replyCount - next;
      int sent = sendmmsg.call(sendArguments);
      if (sent > 0) {
        next += sent;
      } else if (sendmmsg.errno() != EINTR) {
        errno = sendmmsg.errno();
        next++;
      }
    }
    replyCount = 0;
    if (errno != 0) {
      throw new IOException("the kernel refused to send a UDP reply (errno " + errno + ")");
    }
  }

  private static InetAddress address(ByteBuffer name) {
    byte[] bytes = new byte[NAME_BYTES];
    name.get(0, bytes);
    try {
      if (name.getShort(0) == AF_INET) {
        return InetAddress.getByAddress(Arrays.copyOfRange(bytes, IPV4_AT, IPV6_AT));
      }
      byte[] address = Arrays.copyOfRange(bytes, IPV6_AT, SCOPE_AT);
      int scope = name.getInt(SCOPE_AT);
      // Without a scope, an IPv4 client of an IPv6 socket gets its IPv4 address.
      return scope == 0
          ? InetAddress.getByAddress(address)
          : Inet6Address.getByAddress(null, address, scope);
    } catch (UnknownHostException e) {
      throw new IllegalStateException(
          "internal error: an IP address has neither 4 nor 16 bytes", e);
    }
  }

  private static int port(ByteBuffer name) {
    return Byte.toUnsignedInt(name.get(PORT_AT)) << Byte.SIZE
        | Byte.toUnsignedInt(name.get(PORT_AT + 1));
  }

  /** The slices keep the memory allocated. They have the byte order of the network. */
  private static ByteBuffer[] slices(int count, int bytes) {
    ByteBuffer all = ByteBuffer.allocateDirect(count * bytes);
    ByteBuffer[] slices = new ByteBuffer[count];
    Arrays.setAll(slices, i -> all.slice(i * bytes, bytes));
    return slices;
  }

  private static long addressOf(ByteBuffer direct) {
    return MemorySegment.ofBuffer(direct).address();
  }
}
