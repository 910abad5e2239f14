package io.discovery.os;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Asks the kernel which user owns a socket of this machine (sock_diag(7)). One look-up takes
 * microseconds, whereas {@code /proc/net/tcp} lists all sockets. Any thread; never blocks.
 */
final class SockDiag {
  private static final int AF_INET = 2;
  private static final int AF_INET6 = 10;
  private static final int AF_NETLINK = 16;
  private static final int SOCK_DGRAM = 2;
  private static final int SOCK_CLOEXEC = 0x80000;
  private static final int MSG_DONTWAIT = 0x40;
  private static final int NETLINK_SOCK_DIAG = 4;
  private static final short SOCK_DIAG_BY_FAMILY = 20;
  private static final short NLM_F_REQUEST = 1;
  private static final byte IPPROTO_TCP = 6;
  private static final byte IPPROTO_UDP = 17;
  private static final byte TCP_LISTEN = 10;

  // Sizes and offsets in nlmsghdr, followed by inet_diag_req_v2 or by inet_diag_msg.
  private static final int REQUEST_BYTES = 72;
  private static final int ADDRESS_BYTES = 16;
  private static final int TYPE_AT = 4;
  private static final int SEQUENCE_AT = 8;
  private static final int STATE_AT = 17;
  private static final int UID_AT = 80;
  private static final int INODE_AT = 84;
  private static final int REPLY_BYTES = 88;

  private static final CFunction SOCKET = new CFunction("socket");
  private static final CFunction SEND = new CFunction("send");
  private static final CFunction RECV = new CFunction("recv");
  private static final MemorySegment MESSAGE = Arena.global().allocate(REPLY_BYTES, Long.BYTES);

  private static int descriptor = -1;
  private static int sequence;

  private SockDiag() {}

  /** Returns the user id of the client of a TCP connection, or {@link SocketOwners#UNKNOWN}. */
  static long ofTcp(InetSocketAddress client, InetSocketAddress server) {
    return owner(IPPROTO_TCP, client, server);
  }

  /**
   * Returns the user id of the socket that has sent a datagram, or {@link SocketOwners#UNKNOWN}.
   */
  static long ofUdp(InetSocketAddress sender, InetSocketAddress receiver) {
    // For UDP the kernel expects the two ends in the opposite order.
    return owner(IPPROTO_UDP, receiver, sender);
  }

  private static synchronized long owner(
      byte protocol, InetSocketAddress source, InetSocketAddress destination) {
    ByteBuffer message = CFunction.fields(MESSAGE);
    message.putInt(REQUEST_BYTES).putShort(SOCK_DIAG_BY_FAMILY).putShort(NLM_F_REQUEST);
    message.putInt(++sequence).putInt(0);
    int family = source.getAddress() instanceof Inet4Address ? AF_INET : AF_INET6;
    // No extensions, all states.
    message.put((byte) family).put(protocol).putShort((short) 0).putInt(-1);
    message
        .order(ByteOrder.BIG_ENDIAN)
        .putShort((short) source.getPort())
        .putShort((short) destination.getPort());
    message.put(Arrays.copyOf(source.getAddress().getAddress(), ADDRESS_BYTES));
    message.put(Arrays.copyOf(destination.getAddress().getAddress(), ADDRESS_BYTES));
    // Any interface, no cookie.
    message.order(ByteOrder.nativeOrder()).putInt(0).putLong(-1);
    // Without a connection the kernel returns a listener on that port. A closed socket has no
    // inode, and is reported as root's.
    boolean found =
        exchange() == REPLY_BYTES
            && message.getShort(TYPE_AT) == SOCK_DIAG_BY_FAMILY
            && message.getInt(SEQUENCE_AT) == sequence
            && message.get(STATE_AT) != TCP_LISTEN
            && message.getInt(INODE_AT) != 0;
    return found ? Integer.toUnsignedLong(message.getInt(UID_AT)) : SocketOwners.UNKNOWN;
  }

  /** Sends the request; the kernel queues its reply before send(2) returns. */
  private static long exchange() {
    if (descriptor < 0) {
      descriptor = SOCKET.call(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
    }
    long sent = SEND.callLong(descriptor, MESSAGE.address(), REQUEST_BYTES, MSG_DONTWAIT);
    return sent < 0
        ? sent
        : RECV.callLong(descriptor, MESSAGE.address(), REPLY_BYTES, MSG_DONTWAIT);
  }
}
