package io.discovery.agent.risks;

import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Reports a client agent that reaches the servers, but cannot join gossip. The servers cannot tell
 * it from an agent whose gossip is turned off, and would not notice its failure. Belongs to one
 * thread.
 */
public final class JoinRisk implements Supplier<String> {
  private final IntSupplier members;
  private final BooleanSupplier knowsLeader;
  private final BooleanSupplier unreadable;
  private final int port;
  private boolean seenBefore;

  /**
   * @param members their number, with this agent; 0 if its gossip is turned off
   * @param unreadable whether gossip fails as it does with different keys
   * @param port of gossip
   */
  public JoinRisk(
      IntSupplier members, BooleanSupplier knowsLeader, BooleanSupplier unreadable, int port) {
    this.members = members;
    this.knowsLeader = knowsLeader;
    this.unreadable = unreadable;
    this.port = port;
  }

  /**
   * Reports at the second call in a row, because a join may follow long after the servers' return.
   */
  @Override
  public String get() {
    boolean seen = members.getAsInt() == 1 && knowsLeader.getAsBoolean();
    boolean lasts = seen && seenBefore;
    seenBefore = seen;
    if (lasts && unreadable.getAsBoolean()) {
      return "This agent reaches the servers, but cannot decrypt their gossip. Compare \"encrypt\""
          + " and the TLS settings with those of the servers.";
    }
    return lasts
        ? ("This agent reaches the servers, but cannot join gossip. Open port %d for UDP and TCP"
                + " between all machines. If it is open, compare the gossip keys; the agent's log"
                + " shows why the join fails.")
            .formatted(port)
        : "";
  }
}
