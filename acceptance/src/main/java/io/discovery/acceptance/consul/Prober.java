package io.discovery.acceptance.consul;

import io.discovery.acceptance.Unchecked;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * Queries a resolver for the addresses of all names, ten times a second, without waiting for
 * answers. Each query is sent once.
 *
 * <p>A query that is pending while dnsmasq changes its servers is lost, and resolvers retry. So a
 * single lost query is no fault; two in a row for the same name are.
 */
public final class Prober implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofMillis(100);

  /** How long to wait for answers after the last query; resolvers retry after this time. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** The id of a query is its number in 16 bits; an answer is for the last query with its id. */
  private static final int ID = 0xFFFF;

  private static final int LONGEST = 4_096;

  private static final String NOTHING = "no answer";

  private record Question(LocalTime at, String name, Set<String> expected) {}

  private final DatagramSocket socket;
  private final Map<String, Set<String>> expected;
  private final List<Question> questions = new ArrayList<>();
  private final List<String> answers = new ArrayList<>();
  private final Thread asking;
  private volatile boolean over;

  /**
   * Starts the queries at once.
   *
   * @param socket of the querying machine; closed at the end
   * @param resolver an address of that machine
   * @param expected the addresses that every answer for a name must have
   */
  public Prober(DatagramSocket socket, String resolver, Map<String, Set<String>> expected) {
    this.socket = socket;
    this.expected = expected;
    Unchecked.run(() -> socket.connect(new InetSocketAddress(InetAddress.getByName(resolver), 53)));
    asking = Thread.ofVirtual().start(this::ask);
    Thread.ofVirtual().start(this::receive);
  }

  private void ask() {
    while (!over) {
      for (Map.Entry<String, Set<String>> each : expected.entrySet()) {
        byte[] question;
        synchronized (answers) {
          question = question(questions.size(), each.getKey());
          LocalTime now = LocalTime.now(ZoneOffset.UTC);
          questions.add(new Question(now, each.getKey(), each.getValue()));
          answers.add(NOTHING);
        }
        try {
          socket.send(new DatagramPacket(question, question.length));
        } catch (IOException e) {
          // Nothing listens, so no answer will arrive.
        }
      }
      LockSupport.parkNanos(INTERVAL.toNanos());
    }
  }

  private static byte[] question(int id, String name) {
    Message query =
        Message.newQuery(Record.newRecord(Name.fromConstantString(name + "."), Type.A, DClass.IN));
    query.getHeader().setID(id & ID);
    return query.toWire();
  }

  private void receive() {
    byte[] bytes = new byte[LONGEST];
    while (!socket.isClosed()) {
      try {
        DatagramPacket packet = new DatagramPacket(bytes, LONGEST);
        socket.receive(packet);
        Message answer = new Message(bytes);
        synchronized (answers) {
          int last = questions.size() - 1;
          int id = last - ((last - answer.getHeader().getID()) & ID);
          answers.set(id, evaluated(answer, questions.get(id).expected()));
        }
      } catch (SocketException e) {
        // The socket was closed, or nothing listens.
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Returns an empty text if the answer has exactly these addresses. */
  private static String evaluated(Message answer, Set<String> expected) {
    if (answer.getRcode() != 0) {
      return "rcode " + answer.getRcode();
    }
    Set<String> found = new TreeSet<>();
    answer.getSection(Section.ANSWER).forEach(each -> found.add(each.rdataToString()));
    return found.equals(expected) ? "" : "has " + found;
  }

  /** Returns the faults so far: wrong answers, and names with two lost queries in a row. */
  public List<String> faults() {
    List<String> faults = new ArrayList<>();
    Set<String> silent = new TreeSet<>();
    synchronized (answers) {
      for (int id = 0; id < answers.size(); id++) {
        Question question = questions.get(id);
        String answer = answers.get(id);
        boolean again = answer.equals(NOTHING) && !silent.add(question.name());
        if (again || !(answer.isEmpty() || answer.equals(NOTHING))) {
          faults.add(question.at() + " " + question.name() + ": " + answer);
        }
        if (!answer.equals(NOTHING)) {
          silent.remove(question.name());
        }
      }
    }
    return faults;
  }

  /** Returns the number of queries. */
  public int asked() {
    synchronized (answers) {
      return questions.size();
    }
  }

  /** Stops the queries, waits for the last answers, and returns all faults. */
  public List<String> end() {
    over = true;
    Unchecked.run(asking::join);
    long until = System.nanoTime() + TIMEOUT.toNanos();
    while (!allAnswered() && System.nanoTime() < until) {
      LockSupport.parkNanos(INTERVAL.toNanos());
    }
    return faults();
  }

  private boolean allAnswered() {
    synchronized (answers) {
      int last = Math.max(0, answers.size() - expected.size());
      return !answers.subList(last, answers.size()).contains(NOTHING);
    }
  }

  @Override
  public void close() {
    over = true;
    socket.close();
  }
}
