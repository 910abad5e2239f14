package io.discovery.os;

import io.discovery.runtime.Threads;
import io.netty.util.NetUtil;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;

/**
 * Resolves host names with the system's resolver (hosts file, name service switch), which blocks.
 * The look-ups run on a few threads of their own, so that an unreachable name server delays only
 * look-ups. Any thread.
 */
public final class Resolver {
  /** Maximum number of concurrent look-ups. */
  private static final int THREADS = 4;

  /**
   * Maximum number of waiting look-ups: as many as network checks run at once, and more than there
   * are servers.
   */
  private static final int MAX_WAITING = 256;

  /** Maximum number of addresses returned for one name. */
  private static final int MAX_ADDRESSES = 8;

  private final ExecutorService threads;

  /**
   * Starts its threads with the first look-up.
   *
   * @param name name of the threads
   */
  public Resolver(String name) {
    threads = Threads.pool(name, THREADS, MAX_WAITING);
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
      threads.execute(() -> lookUp(host, context, promise));
    } catch (UnknownHostException | RejectedExecutionException e) {
      promise.fail(e);
    }
    return promise.future();
  }

  private static void lookUp(String host, Context context, Promise<List<InetAddress>> promise) {
    try {
      List<InetAddress> all = List.of(InetAddress.getAllByName(host));
      List<InetAddress> some = all.subList(0, Math.min(all.size(), MAX_ADDRESSES));
      context.runOnContext(_ -> promise.complete(some));
    } catch (UnknownHostException e) {
      context.runOnContext(_ -> promise.fail(e));
    }
  }

  /** Stops the threads without waiting for their look-ups. */
  public void close() {
    var _ = threads.shutdownNow();
  }
}
