package io.discovery.cli;

import io.discovery.document.url.HttpUrl;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Asks one name server over TCP, because over UDP Consul answers a random three of all records. */
final class DnsProbe implements AutoCloseable {
  private static final int TIMEOUT_MS = 10_000;
  private static final int HEADER = 12;
  private static final int MAX_LABEL = 63;
  private static final int MAX_NAME = 253;
  private static final int TRUNCATED = 0x200;
  private static final int NXDOMAIN = 3;
  private static final int POINTER = 0xc0;
  private static final int CNAME = 5;

  /** The types that are asked for. */
  enum Type {
    A(1),
    AAAA(28),
    SRV(33);

    private final int code;

    Type(int code) {
      this.code = code;
    }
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
        return parse(ByteBuffer.wrap(exchange(query(name, type))));
      } catch (IOException
          | BufferUnderflowException
          | IndexOutOfBoundsException
          | IllegalArgumentException e) {
        close();
        if (!again) {
          throw new ApiException(
              "DNS at %s:%d gives no valid answer over TCP: %s. Name its address with %s."
                  .formatted(server.host(), server.port(), e.getMessage(), option));
        }
      }
    }
  }

  private byte[] exchange(byte[] query) throws IOException {
    if (socket == null) {
      socket = new Socket();
      socket.connect(new InetSocketAddress(server.host(), server.port()), TIMEOUT_MS);
      socket.setSoTimeout(TIMEOUT_MS);
    }
    socket.getOutputStream().write(query);
    DataInputStream in = new DataInputStream(socket.getInputStream());
    byte[] answer = new byte[in.readUnsignedShort()];
    in.readFully(answer);
    return answer;
  }

  private static byte[] query(String name, Type type) {
    ByteArrayOutputStream labels = new ByteArrayOutputStream();
    for (String label : name.split("\\.", -1)) {
      labels.write(label.length());
      labels.writeBytes(label.getBytes(StandardCharsets.US_ASCII));
    }
    int length = HEADER + labels.size() + 1 + 2 * Short.BYTES;
    ByteBuffer query = ByteBuffer.allocate(Short.BYTES + length).putShort((short) length);
    query.putShort((short) 1).putShort((short) 0).putShort((short) 1);
    query.position(Short.BYTES + HEADER).put(labels.toByteArray()).put((byte) 0);
    return query.putShort((short) type.code).putShort((short) 1).array();
  }

  private static Answer parse(ByteBuffer in) throws IOException {
    int flags = in.getChar(2);
    SortedSet<String> records = new TreeSet<>();
    int code = flags & 0xf;
    if (code != 0) {
      records.add(code == NXDOMAIN ? "NXDOMAIN" : "response code " + code);
    }
    in.position(HEADER);
    for (int left = in.getChar(4); left > 0; left--) {
      name(in);
      in.getInt();
    }
    for (int left = in.getChar(6); left > 0; left--) {
      name(in);
      int type = in.getChar();
      in.position(in.position() + Short.BYTES + Integer.BYTES);
      byte[] data = new byte[in.getChar()];
      int end = in.position() + data.length;
      if (type == Type.SRV.code) {
        records.add(
            "%d %d %d %s"
                .formatted((int) in.getChar(), (int) in.getChar(), (int) in.getChar(), name(in)));
      } else if (type == CNAME) {
        records.add("CNAME " + name(in));
      } else if (type == Type.A.code || type == Type.AAAA.code) {
        in.get(data);
        records.add(InetAddress.getByAddress(data).getHostAddress());
      }
      in.position(end);
    }
    return new Answer(records, (flags & TRUNCATED) != 0);
  }

  private static String name(ByteBuffer in) throws IOException {
    StringBuilder name = new StringBuilder();
    ByteBuffer at = in;
    for (int parts = 0; parts <= MAX_NAME; parts++) {
      int length = at.get() & 0xff;
      if (length == 0) {
        return name.toString().toLowerCase(Locale.ROOT);
      } else if (length >= POINTER) {
        int target = (length - POINTER) << 8 | (at.get() & 0xff);
        at = in.duplicate().position(target);
      } else {
        byte[] label = new byte[length];
        at.get(label);
        name.append(new String(label, StandardCharsets.ISO_8859_1)).append('.');
      }
    }
    throw new IOException("a name in the answer has no end");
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
