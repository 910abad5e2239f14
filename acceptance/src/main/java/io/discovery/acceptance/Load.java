package io.discovery.acceptance;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * Clients that know the addresses of all servers of a cluster. A client tries the next server when
 * one does not answer.
 */
public final class Load implements AutoCloseable {
  private static final int WRITERS = 4;
  private static final int READERS = 4;

  /**
   * Pause between two requests of a client; {@code -Dload.pause} sets it in ms. The tests check
   * that no request fails, and need no high rate. At 20 ms, the requests keep a core busy.
   */
  private static final Duration REQUEST_INTERVAL =
      Duration.ofMillis(Long.getLong("load.pause", 100));

  private final List<Http> servers;
  private final AtomicInteger next = new AtomicInteger();
  private final List<Integer> acknowledged = Collections.synchronizedList(new ArrayList<>());
  private final List<String> refused = Collections.synchronizedList(new ArrayList<>());
  private final AtomicInteger reads = new AtomicInteger();
  private final AtomicLong longestRead = new AtomicLong();
  private final List<Thread> clients = new ArrayList<>();
  private volatile boolean over;

  /** Starts the clients at once. */
  public Load(List<Agent> servers) {
    this(servers.stream().map(Agent::http).toArray(Http[]::new));
  }

  /** Starts clients that use these HTTP clients. */
  public Load(Http... servers) {
    this.servers = List.of(servers);
    for (int i = 0; i < WRITERS; i++) {
      int first = i;
      clients.add(Thread.ofVirtual().start(() -> write(first)));
    }
    for (int i = 0; i < READERS; i++) {
      int first = i;
      clients.add(Thread.ofVirtual().start(() -> read(first)));
    }
  }

  private void write(int first) {
    int at = first;
    while (!over) {
      int i = next.getAndIncrement();
      try {
        if (server(at).put("/v1/kv/load/" + i, "value " + i).status() == 200) {
          acknowledged.add(i);
        }
      } catch (IOException e) {
        // The write was not acknowledged; it may or may not have been committed.
        at++;
      }
      LockSupport.parkNanos(REQUEST_INTERVAL.toNanos());
    }
  }

  /** A read ends when a server has answered it, even if that is the last server tried. */
  private void read(int first) {
    int at = first;
    while (!over) {
      long begun = System.nanoTime();
      Http.Reply reply = null;
      String failures = "";
      for (int tries = 0; tries < servers.size() && reply == null; tries++) {
        try {
          Http.Reply answer = server(at).get("/v1/catalog/nodes");
          if (answer.status() == 200) {
            reply = answer;
          } else {
            failures += answer.status() + " " + answer.body() + "; ";
            at++;
          }
        } catch (IOException e) {
          failures += e + "; ";
          at++;
        }
      }
      if (reply == null) {
        refused.add(failures);
      }
      reads.incrementAndGet();
      longestRead.accumulateAndGet(System.nanoTime() - begun, Math::max);
      LockSupport.parkNanos(REQUEST_INTERVAL.toNanos());
    }
  }

  private Http server(int at) {
    return servers.get(at % servers.size());
  }

  /** Returns the numbers of the acknowledged keys below {@code load/}. */
  public List<Integer> acknowledged() {
    return List.copyOf(acknowledged);
  }

  /** Returns the acknowledged keys that this server does not have. */
  public List<Integer> lost(Http server) throws IOException {
    List<Integer> before = acknowledged();
    List<Json> keys = server.json("/v1/kv/load/?keys").elements();
    Set<String> there = keys.stream().map(Json::text).collect(Collectors.toSet());
    return before.stream().filter(i -> !there.contains("load/" + i)).toList();
  }

  /** Returns the number of completed reads. */
  public int reads() {
    return reads.get();
  }

  /** Returns the errors of the reads that no server answered. */
  public List<String> unanswered() {
    return List.copyOf(refused);
  }

  /** Returns the longest duration of a read, including all servers it tried. */
  public Duration longestRead() {
    return Duration.ofNanos(longestRead.get());
  }

  /** Stops the clients and waits for pending requests. */
  public void end() {
    over = true;
    clients.forEach(each -> Unchecked.run(each::join));
  }

  @Override
  public void close() {
    end();
  }
}
