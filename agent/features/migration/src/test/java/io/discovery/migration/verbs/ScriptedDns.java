package io.discovery.migration.verbs;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** A name server on TCP. It closes each connection after one answer, as any server may. */
final class ScriptedDns implements AutoCloseable {
  /** The data of the records by {@code NAME TYPE}; for all other questions, NXDOMAIN. */
  final Map<String, List<String>> records = new ConcurrentHashMap<>();

  volatile boolean truncates;

  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

  ScriptedDns() throws IOException {
    Thread.ofVirtual().start(this::serve);
  }

  String address() {
    return "127.0.0.1:" + listener.getLocalPort();
  }

  private void serve() {
    while (!listener.isClosed()) {
      try (Socket client = listener.accept()) {
        DataInputStream in = new DataInputStream(client.getInputStream());
        byte[] answer = answer(new Message(in.readNBytes(in.readUnsignedShort()))).toWire();
        ByteBuffer framed = ByteBuffer.allocate(Short.BYTES + answer.length);
        client.getOutputStream().write(framed.putShort((short) answer.length).put(answer).array());
      } catch (IOException e) {
        // The client has left, or the test is over.
      }
    }
  }

  private Message answer(Message query) throws IOException {
    Name name = query.getQuestion().getName();
    int type = query.getQuestion().getType();
    List<String> found =
        records.getOrDefault(name.toString(true) + " " + Type.string(type), List.of());
    query.getHeader().setFlag(Flags.QR);
    query.getHeader().setRcode(found.isEmpty() ? Rcode.NXDOMAIN : Rcode.NOERROR);
    if (truncates) {
      query.getHeader().setFlag(Flags.TC);
    }
    for (String data : found) {
      // Each server has a time to live of its own.
      long ttl = listener.getLocalPort();
      query.addRecord(
          Record.fromString(name, type, DClass.IN, ttl, data, Name.root), Section.ANSWER);
    }
    return query;
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
