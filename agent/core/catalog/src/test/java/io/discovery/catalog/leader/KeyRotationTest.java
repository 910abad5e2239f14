package io.discovery.catalog.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.GossipKeys;
import io.discovery.catalog.leader.KeyRotation.Action;
import io.discovery.catalog.leader.KeyRotation.Input;
import org.junit.jupiter.api.Test;

class KeyRotationTest {
  private static final String KEY = "A".repeat(43) + "=";
  private static final GossipKeys FIRST = GossipKeys.NONE.rotateTo(KEY, 0);
  private static final GossipKeys COMPLETE = FIRST.advance(0).advance(0);
  private static final long INSTALL = KeyRotation.INSTALL_NANOS;

  private final KeyRotation rotation = new KeyRotation(true);

  private static Input leading(GossipKeys keys) {
    return new Input(keys, true, true, true, false);
  }

  @Test
  void theLeaderCreatesAKeyInThreePhases() {
    assertEquals(Action.ROTATE, rotation.step(0, leading(GossipKeys.NONE)));
    assertEquals(Action.NONE, rotation.step(0, leading(FIRST)));
    assertEquals(Action.NONE, rotation.step(INSTALL - 1, leading(FIRST)));
    assertEquals(Action.ADVANCE, rotation.step(INSTALL, leading(FIRST)));
    assertEquals(Action.NONE, rotation.step(INSTALL, leading(FIRST.advance(0))));
    assertEquals(
        Action.ADVANCE,
        rotation.step(INSTALL + KeyRotation.SWITCH_NANOS, leading(FIRST.advance(0))));
    assertEquals(Action.NONE, rotation.step(2 * INSTALL, leading(COMPLETE)));
  }

  @Test
  void aPermissiveClusterCreatesNoKey() {
    assertEquals(
        Action.NONE, rotation.step(0, new Input(GossipKeys.NONE, true, false, true, true)));
  }

  @Test
  void anOldAgentDelaysOnlyTheFirstKey() {
    Input first = new Input(FIRST, true, true, false, false);
    assertEquals(Action.NONE, rotation.step(0, first));
    assertEquals(Action.BLOCKED, rotation.step(INSTALL, first));
    Input later = new Input(COMPLETE.rotateTo(KEY, 0), true, true, false, false);
    assertEquals(Action.NONE, rotation.step(INSTALL, later));
    assertEquals(Action.ADVANCE, rotation.step(2 * INSTALL, later));
  }

  @Test
  void aNewLeaderBeginsThePhaseAgain() {
    Input following = new Input(FIRST, false, true, true, false);
    assertEquals(Action.NONE, rotation.step(0, following));
    assertEquals(Action.NONE, rotation.step(INSTALL, following));
    assertEquals(Action.NONE, rotation.step(INSTALL + 1, leading(FIRST)));
    assertEquals(Action.ADVANCE, rotation.step(2 * INSTALL, leading(FIRST)));
  }

  @Test
  void aFollowerRotatesAfterARevocationOnceTheLastRotationIsComplete() {
    assertEquals(Action.NONE, rotation.step(0, new Input(FIRST, false, true, true, true)));
    assertEquals(Action.ROTATE, rotation.step(0, new Input(COMPLETE, false, true, true, true)));
  }

  @Test
  void aLeaderThatRequiresNoCertificatesRemovesTheKey() {
    assertEquals(Action.REMOVE, new KeyRotation(false).step(0, leading(COMPLETE)));
  }
}
