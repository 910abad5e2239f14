package io.discovery.agent.dns;

import io.discovery.dns.Transport;
import io.discovery.runtime.Threads;
import java.io.EOFException;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Header;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/**
 * Forwards queries for names outside of our domains to other name servers, one after the other
 * until one answers, and returns the response unchanged. Any thread may call the methods; none of
 * them blocks.
 *
 * <p>Each query uses a socket of its own, so that an attacker who forges a response has to guess
 * both the port and the id (RFC 5452 §9.2). Equal queries are sent only once at a time (§5). This
 * also ends loops of name servers that forward to each other.
 *
 * <p>dnsjava parses the messages. Its resolvers are not used: they have a thread of their own, and
 * they notice a timeout only while no other response arrives.
 */
final class Forwarder {
  /** Maximum number of pending queries. Further queries are dropped; clients repeat them. */
  private static final int MAX_PENDING = 1_024;

  /** Timeout for each server, ms, as in Consul. */
  private static final int TIMEOUT_MILLIS = 2_000;

  /**
   * Maximum size of a UDP response, in bytes. A longer response is truncated, and the client
   * repeats the query over TCP.
   */
  private static final int MAX_DATAGRAM = 4_096;

  private final List<InetSocketAddress> servers;
  private final SecureRandom random = new SecureRandom();
  private final AtomicInteger waiting = new AtomicInteger();
  private final Map<Question, List<Client>> pending = new HashMap<>();

  /**
   * A query without its id.
   *
   * @param text everything after the id
   */
  private record Question(ByteBuffer text, Transport transport) {}

  /**
   * A client that waits for a response.
   *
   * @param id of the client's query
   */
  private record Client(short id, Consumer<@Nullable ByteBuffer> answered) {}

  /**
   * @param servers in the order in which they are tried
   */
  Forwarder(List<InetSocketAddress> servers) {
    this.servers = List.copyOf(servers);
  }

  /** Returns whether any name servers are configured. */
  boolean isOn() {
    return !servers.isEmpty();
  }

  /**
   * Forwards a query.
   *
   * @param query with one question at the beginning; must not be changed afterwards
   * @param answered gets the response, or null if no server has answered, on an unspecified thread
   * @return false if too many queries are pending
   */
  boolean ask(byte[] query, Transport transport, Consumer<@Nullable ByteBuffer> answered) {
    if (waiting.incrementAndGet() > MAX_PENDING) {
      waiting.decrementAndGet();
      return false;
    }
    ByteBuffer text = ByteBuffer.wrap(query);
    Client client = new Client(text.getShort(), answered);
    Question question = new Question(text, transport);
    List<Client> clients = new ArrayList<>(List.of(client));
    synchronized (pending) {
      List<Client> earlier = pending.putIfAbsent(question, clients);
      if (earlier != null) {
        earlier.add(client);
        return true;
      }
    }
    Threads.startVirtual("dns-forward", () -> find(question, query, clients));
    return true;
  }

  private void find(Question question, byte[] query, List<Client> clients) {
    byte @Nullable [] answer = null;
    try {
      answer = ask(query, question.transport);
    } finally {
      synchronized (pending) {
        pending.remove(question);
      }
      waiting.addAndGet(-clients.size());
      for (Client each : clients) {
        each.answered.accept(
            answer == null ? null : ByteBuffer.wrap(answer.clone()).putShort(0, each.id));
      }
    }
  }

  private byte @Nullable [] ask(byte[] query, Transport transport) {
    byte[] request = query.clone();
    byte @Nullable [] last = null;
    for (InetSocketAddress server : servers) {
      // The client's id could be guessed.
      ByteBuffer.wrap(request).putShort((short) random.nextInt());
      try {
        last = transport == Transport.UDP ? byDatagram(request, server) : byStream(request, server);
        int code = new Header(last).getRcode();
        if (code == Rcode.NOERROR || code == Rcode.NXDOMAIN) {
          return last;
        }
      } catch (IOException e) {
        // Try the next server.
      }
    }
    return last;
  }

  private static byte[] byDatagram(byte[] query, InetSocketAddress server) throws IOException {
    long until = System.nanoTime() + TIMEOUT_MILLIS * 1_000_000L;
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(server);
      socket.send(new DatagramPacket(query, query.length));
      // The extra byte shows that a response is longer than the maximum.
      byte[] buffer = new byte[MAX_DATAGRAM + 1];
      DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
      while (true) {
        socket.setSoTimeout(left(until));
        socket.receive(packet);
        byte[] answer = Arrays.copyOf(packet.getData(), packet.getLength());
        if (answers(answer, query)) {
          return answer.length > MAX_DATAGRAM
              ? TruncatedResponse.of(answer, query, MAX_DATAGRAM)
              : answer;
        }
      }
    }
  }

  private static byte[] byStream(byte[] query, InetSocketAddress server) throws IOException {
    long until = System.nanoTime() + TIMEOUT_MILLIS * 1_000_000L;
    try (Socket socket = new Socket()) {
      socket.connect(server, TIMEOUT_MILLIS);
      byte[] framed =
          ByteBuffer.allocate(Short.BYTES + query.length)
              .putShort((short) query.length)
              .put(query)
              .array();
      socket.getOutputStream().write(framed);
      int length = ByteBuffer.wrap(read(socket, Short.BYTES, until)).getShort() & 0xFFFF;
      byte[] answer = read(socket, length, until);
      if (!answers(answer, query)) {
        throw new IOException("the response does not match the query");
      }
      return answer;
    }
  }

  private static byte[] read(Socket socket, int length, long until) throws IOException {
    byte[] bytes = new byte[length];
    int at = 0;
    while (at < length) {
      socket.setSoTimeout(left(until));
      int more = socket.getInputStream().read(bytes, at, length - at);
      if (more < 0) {
        throw new EOFException();
      }
      at += more;
    }
    return bytes;
  }

  /**
   * Returns the remaining milliseconds, at least one. Partial data does not extend the deadline.
   */
  private static int left(long until) throws SocketTimeoutException {
    long nanos = until - System.nanoTime();
    if (nanos <= 0) {
      throw new SocketTimeoutException();
    }
    return (int) (nanos / 1_000_000L) + 1;
  }

  /** Returns whether a response has the id and the question of a query. */
  private static boolean answers(byte[] answer, byte[] query) {
    try {
      Header header = new Header(answer);
      // A server that did not understand the question need not repeat it.
      return header.getID() == new Header(query).getID()
          && header.getFlag(Flags.QR)
          && (header.getCount(Section.QUESTION) == 0 || question(answer).equals(question(query)));
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Parses the question alone: the records are passed on, even if the library would refuse them.
   */
  static Record question(byte[] message) throws IOException {
    byte[] body = Arrays.copyOfRange(message, Header.LENGTH, message.length);
    return Record.fromWire(body, Section.QUESTION);
  }
}
