package io.discovery.agent.risks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class JoinRiskTest {
  private int members = 1;
  private boolean knowsLeader = true;
  private boolean unreadable;
  private final JoinRisk risk =
      new JoinRisk(() -> members, () -> knowsLeader, () -> unreadable, 9301);

  @Test
  void anAgentThatStaysAloneIsReportedUntilItJoins() {
    assertEquals("", risk.get());
    assertTrue(risk.get().contains("Open port 9301"));
    unreadable = true;
    assertTrue(risk.get().contains("cannot decrypt"));
    members = 2;
    assertEquals("", risk.get());
  }

  @Test
  void anAgentHasTimeToJoinServersThatHaveJustReturned() {
    knowsLeader = false;
    assertEquals("", risk.get() + risk.get());
    knowsLeader = true;
    assertEquals("", risk.get());
  }

  @Test
  void anAgentWithoutGossipIsNotReported() {
    members = 0;
    assertEquals("", risk.get() + risk.get());
  }
}
