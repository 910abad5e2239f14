package io.discovery.serf;

import io.discovery.gossip.Member;
import io.discovery.gossip.message.Endpoint;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/** The addresses of other machines whose unencrypted gossip is accepted. Thread-safe. */
public final class KnownAddresses {
  /** Time within which an address that was named or proven must become a member, ms. */
  static final long INVITATION_MILLIS = Duration.ofHours(1).toMillis();

  /** Limit of addresses of each kind, the same as that of members. */
  private static final int MAX_ADDRESSES = 65_536;

  /** Stored instead of an expiry for the address of a member. */
  private static final long MEMBER = 0;

  private final LongSupplier clock;
  private final Set<InetAddress> named = new HashSet<>();
  private final Set<InetAddress> configured = new HashSet<>();

  /** Addresses that are not those of members yet, with their expiry. */
  private final Map<InetAddress, Long> invited = new HashMap<>();

  private Set<InetAddress> members = Set.of();
  private Set<Endpoint> running = Set.of();
  private Map<String, InetAddress> failed = Map.of();

  /**
   * @param clock ms since the epoch
   */
  KnownAddresses(LongSupplier clock) {
    this.clock = clock;
  }

  /** Returns whether the address is that of a member, or may become one. */
  public synchronized boolean contains(InetAddress address) {
    return members.contains(address)
        || configured.contains(address)
        || invited.getOrDefault(address, 0L) > clock.getAsLong();
  }

  /** Returns whether the configuration or {@code discovery join} has named the address. */
  public synchronized boolean isNamed(InetAddress address) {
    return configured.contains(address) || (named.contains(address) && contains(address));
  }

  /** Lets an address become a member, because an agent there has proven its identity. */
  public synchronized void invite(InetAddress address) {
    long now = clock.getAsLong();
    if (invited.size() >= MAX_ADDRESSES) {
      invited.values().removeIf(expiry -> expiry <= now);
    }
    if (invited.size() < MAX_ADDRESSES && !members.contains(address)) {
      invited.merge(address, now + INVITATION_MILLIS, Math::max);
    }
  }

  /** Adds a target of {@code discovery join}. */
  synchronized void addNamed(InetAddress address) {
    named.removeIf(each -> !contains(each));
    named.add(address);
    invite(address);
  }

  /** Adds an address in {@code retry_join} or {@code start_join}. */
  synchronized void addConfigured(InetAddress address) {
    if (configured.size() < MAX_ADDRESSES) {
      configured.add(address);
    }
  }

  /** Returns whether a running member has that address and port. */
  synchronized boolean isRunningMember(Endpoint endpoint) {
    return running.contains(endpoint);
  }

  /** Returns whether a failed member has that name and address. */
  public synchronized boolean isFailedMember(String name, InetAddress address) {
    return address.equals(failed.get(name));
  }

  /**
   * Sets all members, also those that have left or failed. Returns whether their addresses changed.
   */
  synchronized boolean setMembers(List<Member> all) {
    Set<InetAddress> before = members;
    members = new HashSet<>();
    running = new HashSet<>();
    failed = new HashMap<>();
    for (Member each : all) {
      members.add(each.endpoint().address());
      if (each.status() == Member.Status.ALIVE || each.status() == Member.Status.LEAVING) {
        running.add(each.endpoint());
      } else if (each.status() == Member.Status.FAILED) {
        failed.put(each.name(), each.endpoint().address());
      }
    }
    invited.keySet().removeAll(members);
    return !members.equals(before);
  }

  /** Returns the addresses to store for {@link #restore}. */
  synchronized Map<InetAddress, Long> snapshot() {
    long now = clock.getAsLong();
    invited.values().removeIf(expiry -> expiry <= now);
    Map<InetAddress, Long> all = new HashMap<>(invited);
    members.forEach(each -> all.put(each, MEMBER));
    return all;
  }

  /** Adds the addresses of the last run. Its members may return within that time. */
  synchronized void restore(Map<InetAddress, Long> stored, Duration reconnectTimeout) {
    long end = clock.getAsLong() + reconnectTimeout.toMillis();
    stored.forEach((address, expiry) -> invited.put(address, expiry == MEMBER ? end : expiry));
  }
}
