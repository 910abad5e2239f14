package io.discovery.catalog.registry;

import io.discovery.catalog.refusal.ReleasedTexts;
import io.discovery.catalog.values.Versioned;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The states of the check {@code serfHealth}, which the leader writes. */
public enum SerfHealth {
  ALIVE(CheckStatus.PASSING, "", "Agent alive and reachable"),
  /** Only the agent's calls to the servers show that it runs. The next leader continues from it. */
  WITHOUT_GOSSIP(CheckStatus.PASSING, "rpc", ReleasedTexts.WITHOUT_GOSSIP),
  /** The agent runs, but its writes do not arrive. */
  UNKNOWN(
      CheckStatus.WARNING,
      "stale",
      "Agent is alive, but the results of its checks do not reach the catalog"),
  /** The same while a warning would take too many instances from {@code ?passing}. */
  UNKNOWN_NEEDED(
      CheckStatus.PASSING,
      "stale",
      "Agent is alive, but the results of its checks do not reach the catalog; its instances keep"
          + " their last health, because too few others could replace them"),
  /** Gossip has never reached the agent, and it has stopped calling the servers. */
  UNHEARD(
      CheckStatus.CRITICAL,
      "rpc",
      "Agent has not joined gossip, and no longer sends requests to the servers"),
  /** The leader has not seen the agent since its own start, so both may have been rebooted. */
  UNSEEN(CheckStatus.CRITICAL, "unseen", "Agent not live or unreachable"),
  FAILED(CheckStatus.CRITICAL, "", "Agent not live or unreachable");

  /** Longest text of a {@link #refusal}, characters. Even a full state accepts it for each node. */
  public static final int MAX_REFUSAL = 400;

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
    return check("");
  }

  /** The same with the reason for which the servers refuse the node's agent. */
  public Check check(String refusal) {
    return new Check(
        Check.SERF_HEALTH,
        "Serf Health Status",
        status,
        refusal,
        output,
        "",
        "",
        List.of(),
        type,
        Check.NO_DEFINITION);
  }

  /** Why the servers refuse the connections or updates of the check's agent; else empty. */
  public static String refusal(Check check) {
    return !check.notes().isEmpty() && isState(check) ? check.notes() : "";
  }

  /** Whether the leader takes the agent of a node for dead. */
  public static boolean hasFailed(@Nullable NodeEntry node) {
    SerfHealth state = of(node);
    return state != null && state.status == CheckStatus.CRITICAL;
  }

  /** Whether a node stays although gossip does not reach its agent. */
  public static boolean isWithoutGossip(@Nullable NodeEntry node) {
    return of(node) == WITHOUT_GOSSIP;
  }

  /** Whether the other checks of a node may be outdated. */
  public static boolean isUnknown(@Nullable NodeEntry node) {
    SerfHealth state = of(node);
    return state == UNKNOWN || state == UNKNOWN_NEEDED;
  }

  /** Whether this check says that the other checks of its node may be outdated. */
  public static boolean isUnknown(Check check) {
    return check.id().equals(Check.SERF_HEALTH)
        && check.type().equals(UNKNOWN.type)
        && check.status() != CheckStatus.CRITICAL;
  }

  /** The state of a node; null if it lacks the check, or has one that no leader writes. */
  public static @Nullable SerfHealth of(@Nullable NodeEntry node) {
    Versioned<Check> found = node == null ? null : node.checks().get(Check.SERF_HEALTH);
    if (found == null) {
      return null;
    }
    Check check = found.value();
    if (check.status() == CheckStatus.CRITICAL) {
      if (check.type().equals(UNSEEN.type)) {
        return UNSEEN;
      }
      return check.type().equals(UNHEARD.type) ? UNHEARD : FAILED;
    }
    if (check.status() == CheckStatus.WARNING) {
      return isUnknown(check) ? UNKNOWN : null;
    }
    if (check.type().equals(WITHOUT_GOSSIP.type) || ReleasedTexts.isWithoutGossip(check.output())) {
      return WITHOUT_GOSSIP;
    }
    return isUnknown(check) ? UNKNOWN_NEEDED : ALIVE;
  }

  /** Whether the check is exactly one of these states. */
  public static boolean isState(Check check) {
    return check.notes().length() <= MAX_REFUSAL
        && Stream.of(values()).anyMatch(each -> each.check(check.notes()).equals(check));
  }
}
