package io.discovery.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.apply.RestoreSource;
import io.discovery.catalog.values.FeatureLevel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class GossipKeysTest {
  private static final String KEY = "K".repeat(43) + "=";
  private static final GossipKeys KEYS = GossipKeys.NONE.rotateTo(KEY, 9);
  private static final Command SET = new Command.GossipKeysSet(0, KEYS);
  private static final Snapshot STATE =
      Apply.apply(Apply.configured(Snapshot.EMPTY, 1, FeatureLevel.ACCESS_CONTROL), 2, 1, SET)
          .next();

  @Test
  void keysAreReplicatedByCommandsAndSnapshots() {
    assertEquals(SET, History.readBack(SET));
    assertEquals(KEYS, History.readBack(STATE).gossipKeys());
  }

  @Test
  void ofTwoConcurrentRotationsTheSecondHasNoEffect() {
    ApplyResult second =
        Apply.apply(STATE, 3, 1, new Command.GossipKeysSet(0, GossipKeys.NONE.rotateTo("", 10)));
    assertInstanceOf(Command.Result.Conflict.class, second.result());
    assertEquals(KEYS, second.next().gossipKeys());
  }

  @Test
  void backupsViewsAndTextsContainNoKey() {
    assertFalse(new String(RestoreSource.bytes(STATE), StandardCharsets.ISO_8859_1).contains(KEY));
    assertEquals(GossipKeys.NONE, TopicView.of(STATE, new Topic.OfNode("n")).gossipKeys());
    assertFalse((SET + " " + STATE).contains(KEY));
  }

  @Test
  void aRestoreKeepsTheKeys() {
    Snapshot now = STATE;
    for (Command each : RestoreSource.commands(STATE, 100)) {
      ApplyResult applied = Apply.apply(now, now.index() + 1, 1, each);
      assertEquals(Command.Result.DONE, applied.result());
      now = applied.next();
    }
    assertEquals(KEYS, now.gossipKeys());
  }

  @Test
  void unencryptedMessagesAreAcceptedUntilTheFirstRotationIsComplete() {
    assertFalse(GossipKeys.NONE.accepts(KEY));
    for (GossipKeys each : List.of(KEYS, KEYS.advance(10))) {
      assertTrue(each.accepts(""));
      assertTrue(each.accepts(KEY));
    }
    assertFalse(KEYS.advance(10).advance(11).accepts(""));
  }

  @Test
  void aKeyOfAnotherLengthIsRefused() {
    assertThrows(IllegalArgumentException.class, () -> GossipKeys.NONE.rotateTo("AAAA", 1));
  }
}
