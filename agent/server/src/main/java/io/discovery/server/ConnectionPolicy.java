package io.discovery.server;

import io.discovery.os.HostPort;
import io.discovery.runtime.Threads;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides which addresses may connect if there are no certificates: the configured ones, those of
 * the cluster's servers, and those of the datacenter's members. Any thread.
 */
final class ConnectionPolicy {
  /**
   * Configured host names. Their addresses are added to {@code configured} once they are resolved.
   */
  private final Set<String> names = new TreeSet<>();

  private final Set<InetAddress> configured = ConcurrentHashMap.newKeySet();
  private volatile Set<InetAddress> members = Set.of();
  private volatile Set<InetAddress> found = Set.of();

  ConnectionPolicy(List<String> addresses) {
    for (String each : addresses) {
      InetAddress literal = literal(HostPort.of(each).host());
      if (literal == null) {
        names.add(HostPort.of(each).host());
      } else {
        configured.add(literal);
      }
    }
  }

  boolean admits(InetAddress address) {
    return isServer(address) || found.contains(address);
  }

  boolean isServer(InetAddress address) {
    return members.contains(address) || configured.contains(address);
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
    for (String each : names) {
      Threads.start("server-addresses", () -> lookUp(each));
    }
  }

  private void lookUp(String name) {
    try {
      configured.addAll(List.of(InetAddress.getAllByName(name)));
    } catch (UnknownHostException e) {
      // The code that connects to this name reports the error.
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
