package io.discovery.catalog.refusal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.registry.SerfHealth;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The texts in this class are those of released versions. Do not adjust them to the code. */
class ReleasedTextsTest {
  @Test
  void anUnknownCodeIsNoError() {
    assertEquals(
        RefusalCode.NAME_RESERVED, RefusalCode.received(RefusalCode.NAME_RESERVED.label()));
    assertEquals(RefusalCode.OTHER, RefusalCode.received("of-a-newer-version"));
    assertEquals(RefusalCode.OTHER, RefusalCode.received(null));
  }

  @Test
  void storedTextsAreRead() {
    String time = "1970-01-01T00:00:02Z";
    assertEquals(
        OptionalLong.of(2000), ReleasedTexts.endOfDecision("under maintenance by a until " + time));
    assertEquals(
        OptionalLong.empty(), ReleasedTexts.endOfDecision("under maintenance until it is ended"));
    assertEquals(OptionalLong.of(2000), ReleasedTexts.notUpdatedSince("Not updated since " + time));
    assertEquals(OptionalLong.empty(), ReleasedTexts.notUpdatedSince("Not updated since Monday"));
    assertEquals(
        List.of("a", "b", "c"),
        ReleasedTexts.reporters("discovery: gossip is blocked, reported by a, b, c and 2 more"));
    assertTrue(ReleasedTexts.isFailedTurn("web: the turn of a has failed"));
    assertEquals("a b", ReleasedTexts.authorOfDecision("drained by a b until it is ended"));
    assertEquals("", ReleasedTexts.authorOfDecision("drained until it is ended"));
    assertEquals("paris, rome", ReleasedTexts.namesOfRisk("paris, rome: Why: so."));
    assertEquals("old", ReleasedTexts.causeOf("old; upgrade; or wait"));
    assertEquals("upgrade; or wait", ReleasedTexts.remedyOf("old; upgrade; or wait", ""));
    assertEquals(
        Optional.of("reload has failed with status 1"),
        ReleasedTexts.beforeCommandOutput("reload has failed with status 1: key with status 2: x"));
  }

  @Test
  void theLabelsStay() {
    assertEquals(
        "other permission-denied name-reserved unknown-method unsupported duplicate-server-id",
        Stream.of(RefusalCode.values())
            .limit(6)
            .map(RefusalCode::label)
            .collect(Collectors.joining(" ")));
  }

  @Test
  void theWordsThatReleasedVersionsLookForStay() {
    assertEquals("Mirrored from a Consul agent", ReleasedTexts.MIRRORED_AGENT);
    assertEquals("Not updated since ", ReleasedTexts.NOT_UPDATED);
    assertEquals("TTL expired", ReleasedTexts.TTL_EXPIRED);
    assertEquals(
        "Agent reaches the servers, but gossip does not reach it",
        SerfHealth.WITHOUT_GOSSIP.check().output());
  }
}
