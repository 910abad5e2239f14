package io.discovery.agent;

import io.discovery.catalog.leader.Reconciliation.MemberStatus;
import io.discovery.client.ServerDirectory;
import io.discovery.gossip.Member;
import io.discovery.serf.Tags;
import io.discovery.server.ServerMember;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * The servers that a client agent can use: those among the members, or those in the configuration
 * until gossip has found any.
 */
final class KnownServers implements ServerDirectory, DatacenterMembership.MemberListener {
  private final List<String> configured;
  private final String datacenter;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private volatile List<String> found = List.of();
  private volatile List<Member> members = List.of();
  private volatile Consumer<String> reached = _ -> {};

  /**
   * @param configured servers from the configuration, {@code host:port}
   */
  KnownServers(List<String> configured, String datacenter) {
    this.configured = List.copyOf(configured);
    this.datacenter = datacenter;
  }

  @Override
  public List<String> servers() {
    List<String> now = found;
    return now.isEmpty() ? configured : now;
  }

  @Override
  public void onChange(Runnable changed) {
    listeners.add(changed);
  }

  /**
   * Sets a listener for the node name of the first server that is reached after an interruption.
   */
  void onReached(Consumer<String> listener) {
    reached = listener;
  }

  @Override
  public void reached(String server) {
    for (Member each : members) {
      if (Tags.serverAddress(each, datacenter).equals(server)) {
        reached.accept(each.name());
      }
    }
  }

  @Override
  public void changed(List<Member> all) {
    members = all;
    List<String> servers =
        DatacenterMembership.servers(all, datacenter).stream()
            .filter(each -> each.memberStatus() == MemberStatus.ALIVE)
            .map(ServerMember::address)
            .toList();
    if (!servers.equals(found)) {
      found = servers;
      listeners.forEach(Runnable::run);
    }
  }
}
