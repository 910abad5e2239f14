package io.discovery.gossip.swim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SwimRulesTest {
  private static final long OWN = 7;
  private static final int MAX_REFUTATIONS = 2;

  /** The accused incarnation may be any distance ahead of the member's own. */
  @ParameterizedTest
  @ValueSource(
      longs = {
        0,
        1,
        0x4000_0000L,
        0x7fff_ffffL,
        0x8000_0000L,
        0x8000_0001L,
        0xc000_0000L,
        0xffff_ffffL
      })
  void aMemberCanRefuteAnyAccusation(long ahead) {
    SwimRules rules = SwimRules.OF_SWIM;
    long accused = (OWN + ahead) & 0xffff_ffffL;
    long own = OWN;
    for (int refutations = 0; !rules.isNewer(accused, own); refutations++) {
      assertTrue(refutations < MAX_REFUTATIONS, "too many refutations are needed");
      assertTrue(rules.counts(own, accused), "the accusation does not apply");
      own = rules.refutation(own, accused);
    }
  }
}
