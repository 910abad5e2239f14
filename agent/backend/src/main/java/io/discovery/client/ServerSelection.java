package io.discovery.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Selects the server that a client agent uses: a random one, until it fails or its time is over.
 * Times are nanoseconds of a monotonic clock.
 */
final class ServerSelection {
  /**
   * Minimum time for which a server is used; the maximum is twice as long. After a server was down,
   * its clients use the other servers; within this time all agents choose again. It is longer than
   * a rolling restart of all servers.
   */
  static final long MIN_USE_NANOS = 300_000_000_000L;

  private final Random random;
  private List<String> members = List.of();
  private List<String> named = List.of();

  /** All servers, the preferred one first. */
  private List<String> order = List.of();

  private long until;

  /**
   * @param seed random seed, different for each agent
   */
  ServerSelection(long seed, long now) {
    random = new Random(seed);
    until = end(now);
  }

  /**
   * Sets the servers.
   *
   * @param nowMembers addresses that the servers report; empty if none has answered yet
   * @param nowNamed addresses from other sources, perhaps host names; used if no member answers
   */
  void setServers(List<String> nowMembers, List<String> nowNamed) {
    if (nowMembers.equals(members) && nowNamed.equals(named)) {
      return;
    }
    members = List.copyOf(nowMembers);
    named = List.copyOf(nowNamed);
    String first = order.isEmpty() ? "" : order.getFirst();
    shuffle();
    // The current server is kept, unless it was known by a host name and the members are known by
    // their addresses.
    if (members.isEmpty() ? named.contains(first) : members.contains(first)) {
      prefer(first);
    }
  }

  private void shuffle() {
    List<String> shuffled = new ArrayList<>(members);
    Collections.shuffle(shuffled, random);
    List<String> others = new ArrayList<>(named);
    others.removeAll(members);
    Collections.shuffle(others, random);
    shuffled.addAll(others);
    order = shuffled;
  }

  private void prefer(String server) {
    order.remove(server);
    order.addFirst(server);
  }

  /** Returns all servers, the preferred one first; empty if none is known. */
  List<String> order() {
    return List.copyOf(order);
  }

  /** Moves a server to the end because it has not answered or is not useful. */
  void failed(String server) {
    if (order.remove(server)) {
      order.addLast(server);
    }
  }

  /** Random, because agents that have started together must not all connect anew together. */
  private long end(long now) {
    return now + MIN_USE_NANOS + (long) (random.nextDouble() * MIN_USE_NANOS);
  }

  /** Chooses again if the time of the current server is over. */
  void timePassed(long now) {
    if (now - until >= 0) {
      until = end(now);
      shuffle();
    }
  }
}
