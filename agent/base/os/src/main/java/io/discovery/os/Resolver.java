package io.discovery.os;

import io.discovery.runtime.Threads;
import io.netty.util.NetUtil;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;

/**
 * Resolves host names with the system's resolver (hosts file, name service switch), which blocks.
 * Each name has one look-up at a time, on a thread of its own, so a name that hangs delays no
 * other. Any thread.
 */
public final class Resolver {
  /**
   * Most names at a time, and most callers that wait for one: as many as network checks run at
   * once.
   */
  private static final int MAX_WAITING = 256;

  /** The system's resolver. */
  interface Lookup {
    InetAddress[] of(String host) throws UnknownHostException;
  }

  private interface Waiter {
    void receive(Future<List<InetAddress>> result);
  }

  private final String name;
  private final Lookup lookup;
  private final Map<String, List<Waiter>> waiting = new HashMap<>();
  private boolean closed;

  /**
   * @param name name of the threads
   */
  public Resolver(String name) {
    this(name, InetAddress::getAllByName);
  }

  Resolver(String name, Lookup lookup) {
    this.name = name;
    this.lookup = lookup;
  }

  /**
   * Returns all addresses of a host in the system's order, or fails with {@link
   * UnknownHostException}.
   *
   * @param context the context on which the future completes; if the host is an IP address, it is
   *     complete at once
   */
  public Future<List<InetAddress>> resolve(Context context, String host) {
    // Its bytes would not contain the zone of an address, as in fe80::1%eth0.
    boolean zone = host.indexOf('%') >= 0;
    byte[] literal = zone ? null : NetUtil.createByteArrayFromIpAddressString(host);
    Promise<List<InetAddress>> promise = Promise.promise();
    try {
      if (literal != null) {
        return Future.succeededFuture(List.of(InetAddress.getByAddress(literal)));
      }
      add(host, result -> context.runOnContext(_ -> promise.handle(result)));
    } catch (UnknownHostException | RejectedExecutionException e) {
      promise.fail(e);
    }
    return promise.future();
  }

  /** The same for a caller without an event loop. Dependent stages must not block. */
  public CompletableFuture<List<InetAddress>> resolve(String host) {
    CompletableFuture<List<InetAddress>> found = new CompletableFuture<>();
    try {
      add(
          host,
          result -> result.onSuccess(found::complete).onFailure(found::completeExceptionally));
    } catch (RejectedExecutionException e) {
      found.completeExceptionally(e);
    }
    return found;
  }

  private synchronized void add(String host, Waiter waiter) {
    List<Waiter> others = waiting.get(host);
    if (closed || (others == null ? waiting.size() : others.size()) >= MAX_WAITING) {
      throw new RejectedExecutionException(
          "too many look-ups are waiting for the system's resolver");
    }
    if (others == null) {
      Threads.start(name, () -> lookUp(host));
    }
    waiting.computeIfAbsent(host, _ -> new ArrayList<>()).add(waiter);
  }

  private void lookUp(String host) {
    try {
      complete(host, Future.succeededFuture(HostConnections.limited(lookup.of(host))));
    } catch (UnknownHostException | IllegalArgumentException e) {
      complete(host, Future.failedFuture(e));
    }
  }

  private synchronized void complete(String host, Future<List<InetAddress>> result) {
    List<Waiter> waiters = waiting.remove(host);
    if (waiters != null) {
      waiters.forEach(each -> each.receive(result));
    }
  }

  /** Drops the results of the look-ups in progress. */
  public synchronized void close() {
    closed = true;
    waiting.clear();
  }
}
