package io.discovery.os;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Limits the connections of a listener, for each client address and in total, so that no client
 * excludes the others by opening connections and leaving them idle. At a limit, the connection that
 * was idle longest is closed; at the total limit, it is one of the client with the most
 * connections. A new connection is refused only where all are in use. Used by the listener's
 * thread.
 *
 * @param <C> a connection; two different connections are never equal
 */
public final class ConnectionLimit<C> {
  /** What a connection is used for at the moment. */
  public enum Use {
    /**
     * No request. Either side may close the connection at any time (RFC 9112 §9.5, RFC 7766
     * §6.2.3).
     */
    IDLE,
    /**
     * A request was received in part. The connection is closed for a new one only if no idle
     * connection is left.
     */
    RECEIVING,
    /** A request is being answered. The connection is never closed for a new one. */
    SERVING
  }

  /**
   * An open connection. Its use changes three times for each request, so it is its own node in a
   * linked list, and moves without a look-up or an allocation.
   */
  private static final class Node<C> {
    final C connection;
    final Client<C> client;
    @Nullable NodeList<C> list;
    @Nullable Node<C> previous;
    @Nullable Node<C> next;

    Node(C connection, Client<C> client) {
      this.connection = connection;
      this.client = client;
    }

    void unlink() {
      if (list == null) {
        return;
      }
      if (previous == null) {
        list.first = next;
      } else {
        previous.next = next;
      }
      if (next == null) {
        list.last = previous;
      } else {
        next.previous = previous;
      }
      list = null;
      previous = null;
      next = null;
    }
  }

  private static final class NodeList<C> {
    @Nullable Node<C> first;
    @Nullable Node<C> last;

    void add(Node<C> node) {
      node.list = this;
      node.previous = last;
      if (last == null) {
        first = node;
      } else {
        last.next = node;
      }
      last = node;
    }
  }

  private static final class Client<C> {
    final String address;

    /** Ordered by how long they have been idle, longest first. */
    final NodeList<C> idle = new NodeList<>();

    /** Ordered by when the request began, oldest first. */
    final NodeList<C> receiving = new NodeList<>();

    int open;

    Client(String address) {
      this.address = address;
    }

    /** Returns the connection to close first, or null if all are in use. */
    @Nullable C evictable() {
      Node<C> first = idle.first == null ? receiving.first : idle.first;
      return first == null ? null : first.connection;
    }
  }

  private final int perClient;
  private final int total;
  private final Map<String, Client<C>> clients = new HashMap<>();

  /** The open connections, oldest first. */
  private final Map<C, Node<C>> open = new LinkedHashMap<>();

  /**
   * @param perClient maximum number of connections of one address
   * @param total maximum number of connections of all addresses together
   */
  public ConnectionLimit(int perClient, int total) {
    this.perClient = perClient;
    this.total = total;
  }

  /**
   * Adds a new connection, as an idle one.
   *
   * @return the connection that the caller has to close and that is no longer counted: an older
   *     one, the new one itself, or null
   */
  public @Nullable C opened(String address, C connection) {
    Client<C> client = clients.getOrDefault(address, new Client<>(address));
    C evicted = null;
    if (client.open >= perClient || open.size() >= total) {
      evicted = client.open >= perClient ? client.evictable() : evictableOfLargestClient();
      if (evicted == null) {
        return connection;
      }
      closed(evicted);
    }
    clients.put(address, client);
    client.open++;
    Node<C> node = new Node<>(connection, client);
    client.idle.add(node);
    open.put(connection, node);
    return evicted;
  }

  private @Nullable C evictableOfLargestClient() {
    C found = null;
    int most = 0;
    for (Client<C> each : clients.values()) {
      C first = each.open > most ? each.evictable() : null;
      if (first != null) {
        found = first;
        most = each.open;
      }
    }
    return found;
  }

  /**
   * Records what a connection is used for from now on. A connection that becomes idle counts as
   * idle from this call on.
   */
  public void used(C connection, Use use) {
    Node<C> node = open.get(connection);
    if (node == null) {
      return;
    }
    node.unlink();
    switch (use) {
      case IDLE -> node.client.idle.add(node);
      case RECEIVING -> node.client.receiving.add(node);
      case SERVING -> {}
    }
  }

  /** Removes a closed connection. Further calls have no effect. */
  public void closed(C connection) {
    Node<C> node = open.remove(connection);
    if (node == null) {
      return;
    }
    node.unlink();
    node.client.open--;
    if (node.client.open == 0) {
      clients.remove(node.client.address);
    }
  }

  /** Returns the open connections, oldest first. */
  public Set<C> all() {
    return Collections.unmodifiableSet(open.keySet());
  }

  /** Returns the number of open connections. */
  public int size() {
    return open.size();
  }
}
