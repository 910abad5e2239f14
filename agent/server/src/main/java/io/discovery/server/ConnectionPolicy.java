package io.discovery.server;

import io.discovery.os.HostPort;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.Threads;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides which addresses may connect if there are no certificates: the configured ones, those of
 * the cluster's servers, and those of the datacenter's members. Any thread.
 */
final class ConnectionPolicy {
  /** Least time between two look-ups of a name, which any host can cause by connecting. */
  private static final Duration LOOKUP_PAUSE = Duration.ofSeconds(10);

  private final Scheduler scheduler;

  /** The configured host names, each with the addresses that it had last. */
  private final Map<String, List<InetAddress>> names = new ConcurrentHashMap<>();

  private final Set<String> resolving = ConcurrentHashMap.newKeySet();
  private final Set<InetAddress> configured = new HashSet<>();
  private volatile Set<InetAddress> members = Set.of();
  private volatile Set<InetAddress> found = Set.of();

  ConnectionPolicy(Scheduler scheduler, List<String> addresses) {
    this.scheduler = scheduler;
    for (String each : addresses) {
      InetAddress literal = literal(HostPort.of(each).host());
      if (literal == null) {
        names.put(HostPort.of(each).host(), List.of());
      } else {
        configured.add(literal);
      }
    }
  }

  boolean admits(InetAddress address) {
    return found.contains(address) || isServer(address);
  }

  boolean isServer(InetAddress address) {
    return isMember(address) || isConfigured(address);
  }

  /** Whether a server of the cluster has the address. */
  boolean isMember(InetAddress address) {
    return members.contains(address);
  }

  /** Whether the configuration names the address. */
  boolean isConfigured(InetAddress address) {
    if (configured.contains(address)) {
      return true;
    }
    // A name may have moved. Its server is then recognized when it connects again.
    resolve();
    for (List<InetAddress> each : names.values()) {
      if (each.contains(address)) {
        return true;
      }
    }
    return false;
  }

  /** Sets the addresses of the datacenter's members. */
  void found(Set<InetAddress> addresses) {
    found = Set.copyOf(addresses);
  }

  /** Sets the addresses of the cluster's servers. */
  void members(Collection<String> addresses) {
    members = literal(addresses);
  }

  /**
   * Resolves the configured names, each on a thread of its own, because some look-ups may take
   * long.
   */
  void resolve() {
    for (String each : names.keySet()) {
      if (resolving.add(each)) {
        Threads.start("server-addresses", () -> lookUp(each));
      }
    }
  }

  private void lookUp(String name) {
    try {
      names.put(name, List.of(InetAddress.getAllByName(name)));
    } catch (UnknownHostException e) {
      // The code that connects to this name reports the error.
    } finally {
      scheduler.after(LOOKUP_PAUSE, () -> resolving.remove(name));
    }
  }

  private static Set<InetAddress> literal(Collection<String> addresses) {
    Set<InetAddress> found = new HashSet<>();
    for (String each : addresses) {
      InetAddress literal = literal(HostPort.of(each).host());
      if (literal != null) {
        found.add(literal);
      }
    }
    return Set.copyOf(found);
  }

  /** Returns null for a host name. */
  private static @Nullable InetAddress literal(String host) {
    try {
      return InetAddress.ofLiteral(host);
    } catch (IllegalArgumentException e) {
      return null;
    }
  }
}
