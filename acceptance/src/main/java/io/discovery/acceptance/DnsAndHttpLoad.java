package io.discovery.acceptance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * Sends DNS queries to an agent, one after the other. Each query is sent once, because the retry of
 * a resolver would hide a missing answer.
 */
public final class DnsAndHttpLoad implements AutoCloseable {
  /** The result when nothing listens at the port. */
  public static final String REFUSED = "refused";

  /** The result when no answer arrives. */
  public static final String NO_ANSWER = "silence";

  /** As long as the two tries of {@link Dig}. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final Duration REQUEST_INTERVAL = Duration.ofMillis(50);
  private static final int LONGEST = 4_096;

  private final List<String> results = new CopyOnWriteArrayList<>();
  private final InetSocketAddress agent;
  private final Record question;
  private final Thread asking;
  private volatile boolean over;

  /** Starts to query a service's SRV records at once. */
  public DnsAndHttpLoad(Agent agent, String name) {
    this.agent = new InetSocketAddress(InetAddress.getLoopbackAddress(), agent.dnsPort());
    question = Record.newRecord(Name.fromConstantString(name + "."), Type.SRV, DClass.IN);
    asking = Thread.ofVirtual().start(this::ask);
  }

  /**
   * All queries use one socket that was opened while the agent ran. While the agent is down, a new
   * socket could get the agent's own port and would then send queries to itself.
   */
  private void ask() {
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(agent);
      socket.setSoTimeout(Math.toIntExact(TIMEOUT.toMillis()));
      while (!over) {
        results.add(answer(socket));
        LockSupport.parkNanos(REQUEST_INTERVAL.toNanos());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String answer(DatagramSocket socket) throws IOException {
    Message query = Message.newQuery(question);
    byte[] sent = query.toWire();
    byte[] received = new byte[LONGEST];
    Message answer;
    try {
      socket.send(new DatagramPacket(sent, sent.length));
      do {
        socket.receive(new DatagramPacket(received, LONGEST));
        answer = new Message(received);
      } while (answer.getHeader().getID() != query.getHeader().getID());
    } catch (PortUnreachableException e) {
      return REFUSED;
    } catch (SocketTimeoutException e) {
      return NO_ANSWER;
    }
    int code = answer.getRcode();
    return code == 0 ? answer.getSection(Section.ANSWER).size() + " answers" : "rcode " + code;
  }

  /** Returns the results so far, in order, such as {@code 3 answers}. */
  public List<String> results() {
    return List.copyOf(results);
  }

  /** Stops the queries and returns once the last one has its result. */
  public void end() {
    over = true;
    Unchecked.run(asking::join);
  }

  @Override
  public void close() {
    end();
  }
}
