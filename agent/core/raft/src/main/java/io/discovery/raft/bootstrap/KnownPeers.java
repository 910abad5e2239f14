package io.discovery.raft.bootstrap;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The last status of each other server. It does not expire: what it contains about promises and
 * clusters stays true. Whether the server still runs is another question, for which the time of the
 * message is kept.
 */
final class KnownPeers {
  /** Most servers; the one whose last message is the oldest is dropped first. */
  static final int MAX_PEERS = 64;

  /** How long a conflict between two servers is reported, ns. */
  static final long CONFLICT_NANOS = 60_000_000_000L;

  /**
   * A status and when it arrived.
   *
   * @param at ns
   */
  record Contact(PeerStatus status, long at) {}

  /** A conflict: an id at two addresses, or an address of two ids. */
  record Conflict(String what, String one, String other, long at) {}

  /** The present and the previous owner of an id or address. */
  private record Claim(String now, String before, long changedAt) {}

  private final Map<UUID, Contact> contacts = new LinkedHashMap<>();
  private final Map<String, Claim> claims = new LinkedHashMap<>();
  private final Map<String, Conflict> conflicts = new LinkedHashMap<>();

  void add(PeerStatus status, long now) {
    String address = status.address();
    String id = status.self().toString();
    claim("server " + id, address, now);
    claim("address " + address, "server " + id, now);
    // Another server at this address was replaced by this one, and no longer runs.
    contacts
        .values()
        .removeIf(each ->
            each.status().address().equals(address) && !each.status().self().equals(status.self()));
    contacts.remove(status.self());
    contacts.put(status.self(), new Contact(status, now));
    if (contacts.size() > MAX_PEERS) {
      contacts.remove(contacts.keySet().iterator().next());
    }
  }

  /**
   * Records the owner of an id or address. The owner may change once; if it changes back, two
   * servers use it at the same time.
   */
  private void claim(String what, String by, long now) {
    Claim last = claims.remove(what);
    if (last == null) {
      claims.put(what, new Claim(by, by, now));
    } else if (last.now().equals(by)) {
      claims.put(what, last);
    } else {
      if (last.before().equals(by) && now - last.changedAt() < CONFLICT_NANOS) {
        addConflict(what, by, last.now(), now);
      }
      claims.put(what, new Claim(by, last.now(), now));
    }
    if (claims.size() > 2 * MAX_PEERS) {
      claims.remove(claims.keySet().iterator().next());
    }
  }

  void addConflict(String what, String one, String other, long now) {
    conflicts.put(what, new Conflict(what, one, other, now));
    if (conflicts.size() > MAX_PEERS) {
      conflicts.remove(conflicts.keySet().iterator().next());
    }
  }

  /** The recent conflicts. */
  Collection<Conflict> conflicts(long now) {
    conflicts.values().removeIf(each -> now - each.at() >= CONFLICT_NANOS);
    return conflicts.values();
  }

  /** Whether another server recently used the same id. */
  boolean isDuplicated(UUID id, long now) {
    return !conflicts.isEmpty()
        && conflicts(now).stream().anyMatch(each -> each.what().equals("server " + id));
  }

  boolean any(Predicate<PeerStatus> which) {
    for (Contact each : contacts.values()) {
      if (which.test(each.status())) {
        return true;
      }
    }
    return false;
  }

  /** Number of servers that match. */
  int count(Predicate<Contact> which) {
    int count = 0;
    for (Contact each : contacts.values()) {
      count += which.test(each) ? 1 : 0;
    }
    return count;
  }

  /** The servers that match, in the order of their ids. */
  List<Contact> all(Predicate<Contact> which) {
    return contacts.values().stream()
        .filter(which)
        .sorted(Comparator.comparing(each -> each.status().self()))
        .toList();
  }

  /** Adds the servers that are known to have accepted the plan. */
  void collectAcceptances(BootstrapPlan plan, Collection<UUID> accepted) {
    contacts.values().forEach(each -> each.status().collectAcceptances(plan, accepted));
  }

  /** The plans of other servers that name the server, each once, the lowest proposer's first. */
  Collection<Contact> plansWith(UUID server) {
    Map<BootstrapPlan, Contact> plans = new LinkedHashMap<>();
    for (Contact each : contacts.values()) {
      BootstrapPlan plan = each.status().promise();
      if (plan != null && plan.names(server) && each.status().cluster() == null) {
        plans.putIfAbsent(plan, each);
      }
    }
    List<Contact> inOrder = new ArrayList<>(plans.values());
    inOrder.sort(Comparator.comparing(each -> order(each.status().promise())));
    return inOrder;
  }

  private static String order(@Nullable BootstrapPlan plan) {
    return plan == null ? "" : plan.proposer() + " " + plan.number();
  }

  /** The existing clusters of the datacenter, each with the last status of one of its servers. */
  Map<UUID, PeerStatus> clusters(String datacenter) {
    Map<UUID, PeerStatus> clusters = new LinkedHashMap<>();
    for (Contact each : contacts.values()) {
      UUID cluster = each.status().cluster();
      if (cluster != null && each.status().datacenter().equals(datacenter)) {
        clusters.put(cluster, each.status());
      }
    }
    return clusters;
  }

  /** The clusters that this cluster replaces. */
  Set<UUID> replacedBy(UUID cluster) {
    for (Contact each : contacts.values()) {
      if (cluster.equals(each.status().cluster()) && !each.status().replaces().isEmpty()) {
        return each.status().replaces();
      }
    }
    return Set.of();
  }

  /** The cluster that replaces this cluster; null if none is known. */
  @Nullable UUID successor(UUID cluster) {
    for (Contact each : contacts.values()) {
      if (each.status().replaces().contains(cluster)) {
        return each.status().cluster();
      }
    }
    return null;
  }

  /** The status of the server at an address; null if none is known. */
  @Nullable PeerStatus at(String address) {
    for (Contact each : contacts.values()) {
      if (each.status().address().equals(address)) {
        return each.status();
      }
    }
    return null;
  }

  /** Addresses of the servers that match. */
  Collection<String> addresses(Predicate<Contact> which) {
    Collection<String> addresses = new TreeSet<>();
    for (Contact each : contacts.values()) {
      if (which.test(each)) {
        addresses.add(each.status().address());
      }
    }
    return addresses;
  }
}
