package io.discovery.catalog.registry;

import io.discovery.catalog.Versioned;
import io.discovery.catalog.refusal.ReleasedTexts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The states of the check {@code serfHealth}, which the leader writes. */
public enum SerfHealth {
  ALIVE(CheckStatus.PASSING, "", "Agent alive and reachable"),
  /** Only the agent's calls to the servers show that it runs. The next leader continues from it. */
  WITHOUT_GOSSIP(CheckStatus.PASSING, "rpc", ReleasedTexts.WITHOUT_GOSSIP),
  FAILED(CheckStatus.CRITICAL, "", "Agent not live or unreachable");

  private final CheckStatus status;
  private final String type;
  private final String output;

  SerfHealth(CheckStatus status, String type, String output) {
    this.status = status;
    this.type = type;
    this.output = output;
  }

  /** The check in this state. */
  public Check check() {
    return new Check(
        Check.SERF_HEALTH,
        "Serf Health Status",
        status,
        "",
        output,
        "",
        "",
        List.of(),
        type,
        Check.NO_DEFINITION);
  }

  /** Whether a node stays although gossip does not reach its agent. */
  public static boolean isWithoutGossip(@Nullable NodeEntry node) {
    Versioned<Check> check = node == null ? null : node.checks().get(Check.SERF_HEALTH);
    return check != null
        && (check.value().type().equals(WITHOUT_GOSSIP.type)
            || ReleasedTexts.isWithoutGossip(check.value().output()));
  }
}
