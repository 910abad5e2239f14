package io.discovery.migration.verbs;

import io.discovery.command.ApiException;
import io.discovery.document.url.HttpUrl;
import io.discovery.os.HostConnections;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;

/** Asks one name server over TCP, because over UDP Consul answers a random three of all records. */
final class DnsProbe implements AutoCloseable {
  private static final int TIMEOUT_MS = 10_000;
  private static final int MAX_LABEL = 63;
  private static final int MAX_NAME = 253;

  /** The types that are asked for. */
  enum Type {
    A,
    AAAA,
    SRV
  }

  /**
   * An answer without order and times to live.
   *
   * @param records with a line for the response code, unless that is NOERROR
   * @param truncated whether the records are a random part of all
   */
  record Answer(SortedSet<String> records, boolean truncated) {}

  private final HttpUrl server;
  private final String option;
  private @Nullable Socket socket;

  /**
   * @param server its host and port
   * @param option that names another server
   */
  DnsProbe(HttpUrl server, String option) {
    this.server = server;
    this.option = option;
  }

  /** Whether a query can contain the name. */
  static boolean isName(String name) {
    return name.length() <= MAX_NAME && name.matches("([!-~&&[^.]]{1," + MAX_LABEL + "}(\\.|$))+");
  }

  Answer ask(String name, Type type) {
    // A server closes a connection after some queries or seconds.
    for (boolean again = socket != null; ; again = false) {
      try {
        return answer(new Message(exchange(query(name, type))));
      } catch (IOException | IllegalArgumentException e) {
        close();
        if (!again) {
          throw new ApiException(
              "DNS at %s:%d gives no valid answer over TCP: %s. Specify the DNS address with %s."
                  .formatted(server.host(), server.port(), e.getMessage(), option));
        }
      }
    }
  }

  private byte[] exchange(byte[] query) throws IOException {
    if (socket == null) {
      socket = HostConnections.open(server.host(), server.port(), TIMEOUT_MS);
      socket.setSoTimeout(TIMEOUT_MS);
    }
    socket
        .getOutputStream()
        .write(
            ByteBuffer.allocate(Short.BYTES + query.length)
                .putShort((short) query.length)
                .put(query)
                .array());
    DataInputStream in = new DataInputStream(socket.getInputStream());
    byte[] answer = new byte[in.readUnsignedShort()];
    in.readFully(answer);
    return answer;
  }

  private static byte[] query(String name, Type type) throws IOException {
    Name asked = Name.fromString(name.replace("\\", "\\\\"), Name.root);
    int code = org.xbill.DNS.Type.value(type.name());
    Message query = new Message(1);
    query.addRecord(Record.newRecord(asked, code, DClass.IN), Section.QUESTION);
    return query.toWire();
  }

  private static Answer answer(Message response) {
    SortedSet<String> records = new TreeSet<>();
    int code = response.getRcode();
    if (code != Rcode.NOERROR) {
      records.add(code == Rcode.NXDOMAIN ? "NXDOMAIN" : "response code " + code);
    }
    for (Record each : response.getSection(Section.ANSWER)) {
      String data = each.rdataToString().toLowerCase(Locale.ROOT);
      switch (each) {
        case ARecord _, AAAARecord _, SRVRecord _ -> records.add(data);
        case CNAMERecord _ -> records.add("CNAME " + data);
        default -> {}
      }
    }
    return new Answer(records, response.getHeader().getFlag(Flags.TC));
  }

  @Override
  public void close() {
    Socket open = socket;
    socket = null;
    try {
      if (open != null) {
        open.close();
      }
    } catch (IOException e) {
      // Nothing that was written is still needed.
    }
  }
}
