package io.discovery.simulator.answers;

import io.discovery.gossip.Member;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.ProtocolVersions;
import io.discovery.serf.Tags;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** What gossip tells one server, with its usual delays. The protocol has its own simulation. */
final class GossipView {
  private static final ProtocolVersions VERSIONS = new ProtocolVersions(1, 5, 2, 2, 5, 4);

  private final HostProcess process;
  private final Map<Host, Member> members = new LinkedHashMap<>();

  /** The seconds until a change is noticed. */
  private final Map<Host, Long> noticedIn = new HashMap<>();

  GossipView(HostProcess process) {
    this.process = process;
    members.put(process.host, member(process.host, true));
  }

  void start(Consumer<List<Member>> listener) {
    listener.accept(List.copyOf(members.values()));
    process.every(
        Duration.ofSeconds(1),
        () -> {
          for (Host each : process.site.hosts) {
            if (!each.equals(process.host) && hasChanged(each)) {
              listener.accept(List.copyOf(members.values()));
            }
          }
        });
  }

  private boolean hasChanged(Host other) {
    boolean alive = process.host.gossipsWith(other);
    if (alive == isAlive(other)) {
      noticedIn.remove(other);
      return false;
    }
    long delay = alive ? process.random().between(0, 3) : process.random().between(5, 15);
    if (noticedIn.merge(other, delay, (left, _) -> left - 1) > 0) {
      return false;
    }
    noticedIn.remove(other);
    process.log(() -> "gossip: " + other.name + (alive ? " is alive" : " has failed"));
    members.put(other, member(other, alive));
    return true;
  }

  private boolean isAlive(Host other) {
    Member known = members.get(other);
    return known != null && known.status() == Member.Status.ALIVE;
  }

  /** As {@code GossipSample} answers it. */
  CompletableFuture<Boolean> isIsolated() {
    List<Host> probed =
        members.keySet().stream()
            .filter(each -> !each.equals(process.host) && isAlive(each))
            .toList();
    boolean isolated = !probed.isEmpty() && probed.stream().noneMatch(process.host::gossipsWith);
    return process.scheduler.completeOnTimeout(
        new CompletableFuture<>(), isolated, Duration.ofMillis(isolated ? 2_000 : 1));
  }

  private static Member member(Host host, boolean alive) {
    String id = host.id.toString();
    return new Member(
        host.name,
        new Endpoint(InetAddress.ofLiteral(host.ip), 8301),
        host.server
            ? Tags.server(Host.DATACENTER, id, "", 8300, 0, false)
            : Tags.client(Host.DATACENTER, id, ""),
        alive ? Member.Status.ALIVE : Member.Status.FAILED,
        false,
        VERSIONS);
  }
}
