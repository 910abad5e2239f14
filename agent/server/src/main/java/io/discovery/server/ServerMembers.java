package io.discovery.server;

import io.discovery.catalog.leader.Reconciliation.MemberStatus;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The datacenter's servers as its gossip members know them. Any thread. */
final class ServerMembers {
  /**
   * Maximum number of remembered servers, the most recent ones: those of a cluster, and as many
   * earlier servers that they replaced.
   */
  private static final int MAX_REMEMBERED = 64;

  private final Map<UUID, MemberStatus> memberStatuses =
      new LinkedHashMap<>(MAX_REMEMBERED, 1, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<UUID, MemberStatus> eldest) {
          return size() > MAX_REMEMBERED;
        }
      };

  private List<ServerMember> servers = List.of();

  /** Sets all known servers. A server that the members no longer know has left. */
  synchronized void found(List<ServerMember> now) {
    servers = List.copyOf(now);
    memberStatuses.replaceAll((_, _) -> MemberStatus.LEFT);
    for (ServerMember each : now) {
      UUID id = id(each);
      if (id != null) {
        // A server with a new node name is known under both names.
        memberStatuses.merge(id, each.memberStatus(), (a, b) -> a.compareTo(b) <= 0 ? a : b);
      }
    }
  }

  /** Returns the status of a server, or null if the members do not know it. */
  synchronized @Nullable MemberStatus memberStatus(UUID server) {
    return memberStatuses.get(server);
  }

  /** Returns the addresses of the servers that are alive. */
  synchronized List<String> aliveAddresses() {
    return servers.stream()
        .filter(each -> each.memberStatus() == MemberStatus.ALIVE)
        .map(ServerMember::address)
        .toList();
  }

  /**
   * Returns the addresses of the servers that are alive, by server id. An id that is alive at two
   * addresses is left out, so that a copy of a server gets none of its messages.
   */
  synchronized Map<UUID, String> addresses() {
    Map<UUID, String> addresses = new HashMap<>();
    for (ServerMember each : servers) {
      UUID id = id(each);
      if (id != null && each.memberStatus() == MemberStatus.ALIVE && !isDuplicated(id)) {
        addresses.put(id, each.address());
      }
    }
    return addresses;
  }

  /** Returns whether servers with this id are alive at more than one address. */
  synchronized boolean isDuplicated(UUID server) {
    return servers.stream()
            .filter(each -> each.memberStatus() == MemberStatus.ALIVE && server.equals(id(each)))
            .map(ServerMember::address)
            .distinct()
            .count()
        > 1;
  }

  private static @Nullable UUID id(ServerMember server) {
    try {
      return UUID.fromString(server.id());
    } catch (IllegalArgumentException e) {
      // Another agent may announce an invalid id.
      return null;
    }
  }
}
