package io.discovery.catalog.apply;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.History;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.change.expected.TimedMaintenance;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.values.FeatureLevel;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Applies a command of a future level, as if this program supported it. */
class FeatureLevelTest {
  private static final Command PUT =
      new Command.KvPut("k", new byte[] {1}, 0, OptionalLong.empty());

  private static ApplyResult apply(Snapshot before, long index) {
    return Apply.apply(before, index, 1, PUT, 1);
  }

  @Test
  void aCommandAboveTheLevelIsNotAppliedAndTheErrorNamesTheRemedy() {
    Snapshot before = Apply.configured(Snapshot.EMPTY, 1, 0);
    String why =
        String.valueOf(
            assertThrows(IllegalStateException.class, () -> apply(before, 2)).getMessage());
    assertContains(
        why,
        "entry 2 needs feature level 1, but the cluster is at level 0",
        "run the same version of discovery on all servers");
  }

  @Test
  void onceTheLevelIsRaisedEveryServerAppliesTheCommand() {
    Snapshot raised = Apply.configured(Snapshot.EMPTY, 1, 1);
    assertEquals(apply(raised, 2).next(), apply(History.readBack(raised), 2).next());
  }

  @Test
  void theLevelNeverDecreases() {
    Snapshot raised = Apply.configured(Snapshot.EMPTY, 1, 2);
    assertEquals(2, Apply.configured(raised, 2, 1).featureLevel());
    assertEquals(2, Apply.skip(raised, 2).featureLevel());
  }

  @Test
  void aCommandThatThisProgramProposesIsSupported() {
    assertTrue(RequiredLevel.of(PUT) <= FeatureLevel.SUPPORTED);
  }

  @Test
  void theDefinitionOfACheckIsStoredOnceAllServersStoreIt() {
    String json = "{\"TCP\":\"a:1\"}";
    Check check =
        new Check("c", "c", CheckStatus.PASSING, "", "", "", "", List.of(), "", 0, json, null);
    Node node = new Node("n", "", "192.0.2.1", new TreeMap<>(), new TreeMap<>());
    Command register = new Command.Register(node, false, List.of(), List.of(check));
    for (int level : new int[] {FeatureLevel.ALERTS, FeatureLevel.EXTERNAL_DEFINITIONS}) {
      Snapshot next =
          History.readBack(
              Apply.apply(Apply.configured(Snapshot.EMPTY, 1, level), 2, 1, register).next());
      assertEquals(
          List.of(level == FeatureLevel.ALERTS ? "" : json),
          next.registry().node("n").orElseThrow().checks().values().stream()
              .map(each -> each.value().externalDefinition())
              .toList());
    }
  }

  @Test
  void theDecisionOfACheckIsStoredOnceAllServersStoreIt_andCountsInPlaceOfTheOutput() {
    Check check =
        Samples.check(Check.NODE_MAINTENANCE, "", "", CheckStatus.CRITICAL)
            .withResult(CheckStatus.CRITICAL, "other words")
            .withDecision(new Check.Decision("ann", 1500, false));
    Node node = new Node("n", "", "192.0.2.1", new TreeMap<>(), new TreeMap<>());
    Command register = new Command.Register(node, false, List.of(), List.of(check));
    for (int level : new int[] {FeatureLevel.DECISIONS - 1, FeatureLevel.DECISIONS}) {
      Snapshot next =
          History.readBack(
              Apply.apply(Apply.configured(Snapshot.EMPTY, 1, level), 2, 1, register).next());
      assertEquals(
          List.of(level == FeatureLevel.DECISIONS ? 1500 : Long.MAX_VALUE),
          next.registry().node("n").orElseThrow().checks().values().stream()
              .map(each -> TimedMaintenance.endOf(each.value()))
              .toList());
    }
  }
}
