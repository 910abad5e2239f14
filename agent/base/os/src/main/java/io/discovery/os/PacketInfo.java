package io.discovery.os;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;

/**
 * The control message with the local address of a datagram: {@code IP_PKTINFO} of ip(7), and {@code
 * IPV6_PKTINFO} of RFC 3542, section 6. Without it, a socket on a wildcard address replies from the
 * address that the route prefers, and a client that has asked another one drops the reply.
 */
final class PacketInfo {
  /** Space for a {@code cmsghdr} with the larger of the two messages. */
  static final int BYTES = 40;

  private static final int IPPROTO_IP = 0;
  private static final int IP_PKTINFO = 8;
  private static final int IPPROTO_IPV6 = 41;
  private static final int IPV6_RECVPKTINFO = 49;

  // Offsets on 64-bit Linux: struct cmsghdr, followed by in_pktinfo or in6_pktinfo.
  private static final int LEVEL_AT = 8;
  private static final int IPV4_INTERFACE_AT = 16;
  private static final int IPV4_LOCAL_AT = 20;
  private static final int IPV4_DESTINATION_AT = 24;
  private static final int IPV6_LOCAL_AT = 16;
  private static final int IPV6_INTERFACE_AT = 32;

  private PacketInfo() {}

  /** Makes the kernel add the message to each datagram. An IPv6 socket also gets it for IPv4. */
  static void enable(int descriptor, boolean ipv6) throws IOException {
    CFunction setsockopt = new CFunction("setsockopt");
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment on = arena.allocate(Integer.BYTES, Integer.BYTES);
      CFunction.fields(on).putInt(0, 1);
      int level = ipv6 ? IPPROTO_IPV6 : IPPROTO_IP;
      int option = ipv6 ? IPV6_RECVPKTINFO : IP_PKTINFO;
      if (setsockopt.call(descriptor, level, option, on.address(), Integer.BYTES) != 0) {
        throw new IOException(
            "the kernel does not report the local address of a datagram (errno "
                + setsockopt.errno()
                + ")");
      }
    }
  }

  /**
   * Turns a received message into that of the reply. The interface is left to the routing table,
   * because the way back may be another one; only a link-local address needs it.
   */
  static void prepareReply(ByteBuffer message) {
    if (message.getInt(LEVEL_AT) == IPPROTO_IP) {
      message.putInt(IPV4_INTERFACE_AT, 0);
      // A datagram that was queued before enable() has only the address of its header.
      if (message.getInt(IPV4_LOCAL_AT) == 0) {
        message.putInt(IPV4_LOCAL_AT, message.getInt(IPV4_DESTINATION_AT));
      }
    } else if (!isLinkLocal(message)) {
      message.putInt(IPV6_INTERFACE_AT, 0);
    }
  }

  private static boolean isLinkLocal(ByteBuffer message) {
    return message.get(IPV6_LOCAL_AT) == (byte) 0xfe
        && (message.get(IPV6_LOCAL_AT + 1) & 0xc0) == 0x80;
  }
}
