package io.discovery.backend.clientrpc;

import io.discovery.acl.Caller;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.values.Addresses;
import io.discovery.catalog.values.Versioned;
import io.discovery.rpc.PeerIdentity;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of a denied registration that counts anyway: checks of the agent's own node that have
 * got worse. Otherwise deleting a token would keep dead instances in DNS. The agent gains nothing
 * by it, because it could also fail its instances by stopping.
 */
final class FailureReports {
  private FailureReports() {}

  /** Returns a command that changes only the results of those checks, or null if there are none. */
  static Command.@Nullable Register in(Command command, PeerIdentity peer, Snapshot state) {
    if (!(command instanceof Command.Register sent)) {
      return null;
    }
    NodeEntry entry = state.registry().findNode(sent.node().name());
    if (entry == null || !isAgentOf(entry.node().value(), peer)) {
      return null;
    }
    List<Check> worse = new ArrayList<>();
    for (Check each : sent.checks()) {
      Versioned<Check> stored = entry.checks().get(each.id());
      if (stored != null
          && !each.id().equals(Check.SERF_HEALTH)
          && each.status().compareTo(stored.value().status()) > 0) {
        worse.add(stored.value().withResult(each.status(), each.output()));
      }
    }
    return worse.isEmpty()
        ? null
        : new Command.Register(entry.node().value(), true, List.of(), worse);
  }

  /** Anybody can send a node's id, so the connection must come from its machine. */
  private static boolean isAgentOf(Node node, PeerIdentity peer) {
    InetAddress address = Addresses.literal(node.address());
    return address != null
        && node.id().equals(peer.server().toString())
        && switch (peer.caller()) {
          case Caller.Host host ->
              host.trusted() && address.equals(Addresses.literal(host.address()));
          // Root or the server's user, who control the catalog anyway.
          case Caller.LocalUser user -> user.privileged();
          case Caller.Certificate holder -> address.equals(Addresses.literal(holder.address()));
          case Caller.Agent _, Caller.Remote _ -> false;
        };
  }
}
