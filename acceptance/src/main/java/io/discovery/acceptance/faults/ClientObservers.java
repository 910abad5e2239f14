package io.discovery.acceptance.faults;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Http;
import io.discovery.history.Linearizability;
import io.discovery.history.LockExclusivity;
import io.discovery.history.LockTenure;
import io.discovery.history.Operation;
import io.discovery.history.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/** Runs a register client and a lock client at each server and checks their histories. */
final class ClientObservers implements AutoCloseable {
  /** Timeout of a request. */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final List<RegisterClient> writers = new ArrayList<>();
  private final List<LockClient> lockers = new ArrayList<>();
  private final Clients clients;

  ClientObservers(Cluster cluster) {
    AtomicLong values = new AtomicLong();
    for (Agent server : cluster.servers()) {
      int port = server.httpPort();
      writers.add(new RegisterClient(writers.size(), new Http(port, TIMEOUT), values));
      lockers.add(new LockClient(new Http(port, TIMEOUT)));
    }
    List<Client> all = new ArrayList<>(writers);
    all.addAll(lockers);
    clients = new Clients(all);
  }

  /** Lets the clients run for this time. */
  void runFor(Duration time) {
    clients.runFor(time);
  }

  /** Waits until each client was served once more. */
  void areServed() {
    clients.areServed();
  }

  /**
   * Size of the histories that were checked.
   *
   * @param operations number of register operations
   * @param tenures number of periods in which a client held the lock
   */
  record Summary(int operations, int tenures) {}

  /**
   * Stops the clients and checks their histories.
   *
   * @throws AssertionError if a history is inconsistent
   */
  Summary verify() {
    clients.close();
    Map<String, List<Operation>> registers = new TreeMap<>();
    for (RegisterClient each : writers) {
      each.history()
          .forEach(
              (key, seen) -> registers.computeIfAbsent(key, _ -> new ArrayList<>()).addAll(seen));
    }
    List<LockTenure> tenures = lockers.stream().flatMap(each -> each.history().stream()).toList();
    List<String> wrong = new ArrayList<>(LockExclusivity.check(tenures));
    registers.forEach((key, history) -> {
      Verdict verdict = Linearizability.check(history);
      if (!(verdict instanceof Verdict.Linearizable)) {
        wrong.add(key + ": " + verdict);
      }
    });
    if (!wrong.isEmpty()) {
      throw new AssertionError(String.join("\n", wrong));
    }
    return new Summary(registers.values().stream().mapToInt(List::size).sum(), tenures.size());
  }

  @Override
  public void close() {
    clients.close();
  }
}
