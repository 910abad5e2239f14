package io.discovery.acceptance;

import io.discovery.freeports.Ports;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Master;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * A name server on the loopback, for {@code recursors}. It follows aliases among its records, and
 * asks nobody. It answers SERVFAIL for the label {@code servfail}, and REFUSED for {@code refused}.
 */
public final class Recursor implements AutoCloseable {
  private static final int MIN_UDP = 512;
  private static final int MAX_UDP = 4_096;

  private final List<Record> records = new ArrayList<>();
  private final int port = Ports.free();
  private final DatagramSocket datagrams;
  private final ServerSocket streams;

  /** Starts to answer with the records of a zone file, in which no aliases form a loop. */
  public Recursor(String zone) {
    byte[] text = zone.getBytes(StandardCharsets.UTF_8);
    try (Master file = new Master(new ByteArrayInputStream(text), Name.root, 300)) {
      for (Record each = file.nextRecord(); each != null; each = file.nextRecord()) {
        records.add(each);
      }
      datagrams = new DatagramSocket(port, InetAddress.getLoopbackAddress());
      streams = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread.ofPlatform().daemon().start(this::serveDatagrams);
    Thread.ofPlatform().daemon().start(this::serveStreams);
  }

  /** Returns its address and port. */
  public String address() {
    return "127.0.0.1:" + port;
  }

  private void serveDatagrams() {
    while (!datagrams.isClosed()) {
      try {
        DatagramPacket packet = new DatagramPacket(new byte[MAX_UDP], MAX_UDP);
        datagrams.receive(packet);
        Message query = new Message(Arrays.copyOf(packet.getData(), packet.getLength()));
        int size = query.getOPT() == null ? 0 : query.getOPT().getPayloadSize();
        packet.setData(answer(query).toWire(Math.clamp(size, MIN_UDP, MAX_UDP)));
        datagrams.send(packet);
      } catch (IOException e) {
        // Closed, or a damaged query.
      }
    }
  }

  private void serveStreams() {
    while (!streams.isClosed()) {
      try (Socket client = streams.accept()) {
        DataInputStream in = new DataInputStream(client.getInputStream());
        byte[] answer = answer(new Message(in.readNBytes(in.readUnsignedShort()))).toWire();
        client.setTcpNoDelay(true);
        DataOutputStream out = new DataOutputStream(client.getOutputStream());
        out.writeShort(answer.length);
        out.write(answer);
      } catch (IOException e) {
        // Closed, or a damaged query.
      }
    }
  }

  private Message answer(Message query) {
    Message answer = new Message(query.getHeader().getID());
    Record question = query.getQuestion();
    answer.getHeader().setFlag(Flags.QR);
    answer.getHeader().setFlag(Flags.RA);
    for (int flag : List.of(Flags.RD, Flags.CD)) {
      if (query.getHeader().getFlag(flag)) {
        answer.getHeader().setFlag(flag);
      }
    }
    answer.addRecord(question, Section.QUESTION);
    answer.getHeader().setRcode(resolve(question.getName(), question.getType(), answer));
    if (query.getOPT() != null) {
      answer.addRecord(new OPTRecord(MAX_UDP, 0, 0), Section.ADDITIONAL);
    }
    return answer;
  }

  private int resolve(Name name, int type, Message answer) {
    List<Record> owned = records.stream().filter(each -> each.getName().equals(name)).toList();
    for (Record each : owned) {
      if (each.getType() == type || type == Type.ANY) {
        answer.addRecord(each, Section.ANSWER);
      } else if (each instanceof CNAMERecord alias) {
        answer.addRecord(alias, Section.ANSWER);
        return resolve(alias.getTarget(), type, answer);
      }
    }
    return switch (name.canonicalize().getLabelString(0)) {
      case "servfail" -> Rcode.SERVFAIL;
      case "refused" -> Rcode.REFUSED;
      default -> owned.isEmpty() ? Rcode.NXDOMAIN : Rcode.NOERROR;
    };
  }

  @Override
  public void close() {
    datagrams.close();
    Unchecked.run(streams::close);
  }
}
