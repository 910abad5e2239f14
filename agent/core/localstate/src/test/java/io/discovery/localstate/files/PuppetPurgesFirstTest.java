package io.discovery.localstate.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.localstate.definition.DeclaredId;
import io.discovery.localstate.files.DefinitionSet.Input;
import io.discovery.localstate.files.DefinitionSet.Output;
import io.discovery.localstate.files.DefinitionSet.PathState;
import io.discovery.localstate.files.DefinitionSet.Report;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A Puppet run purges undeclared files before it writes new ones. */
class PuppetPurgesFirstTest {
  private static final long SECOND = 1_000_000_000L;
  private static final PathState GONE = new PathState.Gone();

  private final DefinitionSet set =
      new DefinitionSet(new DefinitionSet.Settings(Duration.ZERO, Set.of()));

  @Test
  void aDefinitionThatMovesToAnotherFileDuringARunStaysInEffect() {
    observe(0, "old.json", service("web", 80));
    run(SECOND, true);
    Output removed = observe(SECOND, "old.json", GONE);
    assertFalse(removed.changed());
    assertTrue(removed.watchRun());
    assertEquals(
        List.of(new Report.Kept("old.json", List.of(DeclaredId.service("web")))),
        removed.reports());
    assertFalse(run(100 * SECOND, true).changed());
    Output moved = observe(200 * SECOND, "new.json", service("web", 81));
    assertEquals(Set.of("new.json"), moved.inEffect().keySet());
    assertEquals(
        81, moved.inEffect().firstEntry().getValue().services().getFirst().service().port());
    assertFalse(moved.watchRun());
    assertEquals(Set.of("new.json"), run(201 * SECOND, false).inEffect().keySet());
  }

  @Test
  void aRemovedDefinitionIsDroppedAtTheEndOfTheRun() {
    observe(0, "old.json", service("web", 80));
    run(SECOND, true);
    observe(SECOND, "old.json", GONE);
    Output over = run(2 * SECOND, false);
    assertTrue(over.changed());
    assertTrue(over.inEffect().isEmpty());
    assertFalse(over.watchRun());
    assertEquals(Long.MAX_VALUE, over.wakeAt());
  }

  @Test
  void aRunThatHangsKeepsARemovedDefinitionForFiveMinutes() {
    observe(0, "old.json", service("web", 80));
    run(0, true);
    assertEquals(300 * SECOND, observe(0, "old.json", GONE).wakeAt());
    assertFalse(run(299 * SECOND, true).changed());
    Output late = step(300 * SECOND, new Input.TimePassed());
    assertTrue(late.inEffect().isEmpty());
    assertFalse(late.watchRun());
  }

  @Test
  void withoutARunARemovedFileRemovesItsDefinitionsAtOnce() {
    observe(0, "old.json", service("web", 80));
    run(SECOND, true);
    run(2 * SECOND, false);
    assertTrue(observe(3 * SECOND, "old.json", GONE).inEffect().isEmpty());
  }

  @Test
  void aRunThatStartsAfterTheRemovalKeepsNothing() {
    DefinitionSet settles =
        new DefinitionSet(new DefinitionSet.Settings(Duration.ofSeconds(5), Set.of()));
    SortedMap<String, PathState> seen = new TreeMap<>();
    seen.put("old.json", service("web", 80));
    settles.step(0, new Input.Seen(seen));
    seen.put("old.json", GONE);
    settles.step(SECOND, new Input.Seen(seen));
    assertFalse(settles.step(2 * SECOND, new Input.PuppetRun(true)).watchRun());
    assertTrue(settles.step(6 * SECOND, new Input.TimePassed()).inEffect().isEmpty());
  }

  private Output observe(long now, String path, PathState pathState) {
    SortedMap<String, PathState> one = new TreeMap<>();
    one.put(path, pathState);
    return step(now, new Input.Seen(one));
  }

  private Output run(long now, boolean live) {
    return step(now, new Input.PuppetRun(live));
  }

  private Output step(long now, Input input) {
    return set.step(now, input);
  }

  private static PathState service(String name, int port) {
    String json = "{\"service\": {\"name\": \"" + name + "\", \"port\": " + port + "}}";
    return new PathState.Contents(json.getBytes(StandardCharsets.UTF_8));
  }
}
