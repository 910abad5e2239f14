package io.discovery.backend;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.AppliedEntry;
import io.discovery.catalog.Command;
import io.discovery.catalog.Origin;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which states are worth a snapshot. */
class EarlierStatesTest {
  private final EarlierStates states = new EarlierStates();
  private final List<String> read = new ArrayList<>();

  private static Snapshot at(int level) {
    return Snapshot.EMPTY.withFeatureLevel(level);
  }

  @Test
  void theDeletionOfAllKeysHandsOverItsState() {
    states.readBy((step, _) -> read.add(step.name()));
    for (String prefix : List.of("app/", "")) {
      Command delete = new Command.KvDeleteTree(prefix);
      Set<Topic> changed = Set.of(new Topic.Key("app/a"));
      states.see(
          new AppliedEntry(at(15), delete, Origin.NONE, 0, at(15), Command.Result.DONE, changed));
    }
    assertEquals(List.of("DELETE"), read);
  }

  @Test
  void anUpgradeAndARestoreHandOverTheirStates_butNoNewClusterAndNoRefusedRestore() {
    states.see(AppliedEntry.ofRaft(at(0), at(14)));
    states.see(AppliedEntry.ofRaft(at(14), at(15)));
    states.readBy((step, state) -> read.add(step + " " + state.featureLevel()));
    states.see(AppliedEntry.ofRaft(at(15), at(15)));
    Command end = new Command.RestoreEnd("id", 0, "");
    for (Command.Result result : List.of(new Command.Result.Refused("no"), Command.Result.DONE)) {
      states.see(new AppliedEntry(at(15), end, Origin.NONE, 0, at(15), result, Set.of()));
    }
    assertEquals(List.of("UPGRADE 14", "RESTORE 15"), read);
  }
}
