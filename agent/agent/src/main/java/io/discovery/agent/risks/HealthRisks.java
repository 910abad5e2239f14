package io.discovery.agent.risks;

import io.discovery.api.parts.Fault;
import io.discovery.catalog.alerts.Risk;
import io.discovery.catalog.leader.Doubt;
import io.discovery.catalog.leader.HealthTrust;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.SerfHealth;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The texts for the verdicts of {@link HealthTrust}. A text is empty if there is no risk. */
public final class HealthRisks {
  private HealthRisks() {}

  /**
   * See {@link Risk#SILENT}.
   *
   * @param port of the servers
   */
  public static String silent(SortedMap<String, Doubt> doubts, Registry registry, int port) {
    return doubts.isEmpty()
        ? ""
        : doubts.values().stream()
            .distinct()
            .sorted()
            .map(each ->
                text(each, ServerRisks.named(each.among(doubts)), port)
                    + refusal(each.among(doubts), registry))
            .collect(Collectors.joining(" "));
  }

  /** One reason, because the machines of a fleet usually share it. */
  private static String refusal(List<String> nodes, Registry registry) {
    return nodes.stream()
        .flatMap(name -> registry.node(name).stream())
        .flatMap(node -> Stream.ofNullable(node.checks().get(Check.SERF_HEALTH)))
        .map(check -> SerfHealth.refusal(check.value()))
        .filter(why -> !why.isEmpty())
        .findFirst()
        .map(why -> " Refusal: " + why)
        .orElse("");
  }

  private static String text(Doubt doubt, String nodes, int port) {
    return switch (doubt) {
      case OUTDATED ->
          ("Services on %s have failed or were removed, but the servers refuse these updates, so"
                  + " DNS may show outdated health. Check the agent's token and state_max_mb.")
              .formatted(nodes);
      case REFUSED ->
          ("The servers refuse the updates from %s, so DNS may lack their services or show"
                  + " outdated ones. Check the"
                  + " agent's token and state_max_mb.")
              .formatted(nodes);
      case STALLING ->
          ("The connections from %s keep stalling, so DNS may show outdated health. Check"
                  + " that packets, including large ones, pass to and from port %d of the servers."
                  + " A wrong MTU or overloaded servers can be the cause.")
              .formatted(nodes, port);
      case SILENT ->
          ("Gossip reaches %s, but the servers get no requests from those machines, so DNS may"
                  + " show outdated health. Check the certificates and the network path to port"
                  + " %d of the servers; \"discovery doctor\" on such a machine shows the cause.")
              .formatted(nodes, port);
    };
  }

  /**
   * See {@link Risk#GOSSIP}.
   *
   * @param port of gossip
   */
  public static String gossip(Registry registry, int port) {
    long kept = registry.nodes().values().stream().filter(SerfHealth::isWithoutGossip).count();
    return kept == 0
        ? ""
        : ("Gossip does not reach at least %d of the machines. They still reach the servers, so"
                + " they stay in DNS. Open port %d for UDP and TCP between all machines;"
                + " \"discovery members\" on the leader shows the affected machines as failed.")
            .formatted(kept, port);
  }

  /**
   * The same on a client agent that cannot join. Without its report, the leader cannot tell it from
   * an agent whose gossip is turned off.
   *
   * @param members their number, with this agent; 0 if its gossip is turned off
   * @param unreadable whether gossip fails as it does with different keys
   */
  public static Fault notJoined(int members, boolean knowsLeader, boolean unreadable, int port) {
    return Fault.of(
        Risk.GOSSIP,
        Duration.ofSeconds(HealthTrust.JOIN_SECONDS),
        members == 1 && knowsLeader,
        unreadable
            ? "This agent reaches the servers, but cannot decrypt their gossip. Compare \"encrypt\""
                + " and the TLS settings with those of the servers."
            : "This agent reaches the servers, but cannot join gossip. Open port "
                + port
                + " for UDP and TCP between all machines. If it is open, compare the gossip keys;"
                + " the agent's log shows why the join fails.");
  }
}
