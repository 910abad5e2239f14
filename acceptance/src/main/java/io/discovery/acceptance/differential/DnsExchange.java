package io.discovery.acceptance.differential;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Sends one query, as it is, to a server on the loopback. */
record DnsExchange(int port, Message query) {
  private static final int TIMEOUT_MILLIS = 60_000;
  private static final int LONGEST = 65_535;

  Message overUdp() throws IOException {
    try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.connect(InetAddress.getLoopbackAddress(), port);
      byte[] bytes = query.toWire();
      socket.send(new DatagramPacket(bytes, bytes.length));
      DatagramPacket packet = new DatagramPacket(new byte[LONGEST], LONGEST);
      socket.receive(packet);
      return new Message(Arrays.copyOf(packet.getData(), packet.getLength()));
    }
  }

  Message overTcp() throws IOException {
    return overTcp(query);
  }

  /**
   * Returns null if the server skips the query. That shows without a timeout, because Consul
   * answers the queries of a connection in their order.
   */
  @Nullable Message overTcpUnlessSkipped() throws IOException {
    Message next = new Message(query.getHeader().getID() ^ 1);
    Name name = Name.fromConstantString("0a000001.addr.consul.");
    next.addRecord(Record.newRecord(name, Type.A, DClass.IN), Section.QUESTION);
    Message answer = overTcp(query, next);
    return answer.getHeader().getID() == next.getHeader().getID() ? null : answer;
  }

  private Message overTcp(Message... queries) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      // Closed connections would otherwise use up the ports.
      socket.setSoLinger(true, 0);
      ByteBuffer all = ByteBuffer.allocate(2_048);
      for (Message each : queries) {
        byte[] bytes = each.toWire();
        all.putShort((short) bytes.length).put(bytes);
      }
      socket.getOutputStream().write(all.array(), 0, all.position());
      DataInputStream in = new DataInputStream(socket.getInputStream());
      return new Message(in.readNBytes(in.readUnsignedShort()));
    }
  }
}
