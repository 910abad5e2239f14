package io.discovery.localstate.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.document.Position;
import io.discovery.document.Problem;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.ServiceDefinition;
import io.discovery.localstate.files.DefinitionSet.Input;
import io.discovery.localstate.files.DefinitionSet.Output;
import io.discovery.localstate.files.DefinitionSet.PathState;
import io.discovery.localstate.files.DefinitionSet.Report;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DefinitionSetTest {
  private static final long MS = 1_000_000;
  private static final PathState GONE = new PathState.Gone();

  private DefinitionSet set = setWith(Duration.ZERO);

  private static DefinitionSet setWith(Duration settleRemoved) {
    return new DefinitionSet(new DefinitionSet.Settings(settleRemoved, Set.of("node_name")));
  }

  @Test
  void theSetIsIncompleteAtOnceWhileAFileHasNeverBeenUnderstood() {
    Problem denied = new Problem("a.json", Position.START, "", "", "denied", "chmod");
    for (PathState bad :
        List.of(text("{"), text("{\"servce\": {}}"), new PathState.Unreadable(denied))) {
      observe(0, "a.json", bad);
      assertTrue(set.isIncomplete());
      observe(0, "a.json", GONE);
      assertFalse(set.isIncomplete());
    }
    observe(0, "a.json", service("web", 80));
    observe(0, "a.json", text("{"));
    assertFalse(set.isIncomplete());
  }

  @Test
  void definitionsAreInEffectWhileTheirFileExists() {
    Output there = observe(0, "a.json", service("web", 80));
    assertTrue(there.changed());
    assertEquals(80, portOf(there, "web"));
    assertFalse(observe(1, "a.json", service("web", 80)).changed());
    assertEquals(81, portOf(observe(2, "a.json", service("web", 81)), "web"));
    Output gone = observe(3, "a.json", GONE);
    assertTrue(gone.changed());
    assertTrue(gone.inEffect().isEmpty());
  }

  @Test
  void anInvalidFileKeepsItsLastGoodVersionAndIsReportedAfterASettleTime() {
    observe(0, "a.json", service("web", 80));
    Output torn = observe(10 * MS, "a.json", text("{\"service\": {\"na"));
    assertEquals(80, portOf(torn, "web"));
    assertEquals(List.of(), torn.reports());
    assertEquals(310 * MS, torn.wakeAt());
    assertEquals(List.of(), time(309 * MS).reports());
    Output settled = time(310 * MS);
    Report.Refused refused = (Report.Refused) settled.reports().getFirst();
    assertEquals(DefinitionSet.InEffect.LAST_GOOD, refused.inEffect());
    assertEquals(Set.of("a.json"), settled.quarantined().keySet());
    assertEquals(80, portOf(settled, "web"));
    assertEquals(Long.MAX_VALUE, settled.wakeAt());
    Output repaired = observe(400 * MS, "a.json", service("web", 81));
    assertEquals(List.of(new Report.Repaired("a.json")), repaired.reports());
    assertTrue(repaired.quarantined().isEmpty());
    assertEquals(81, portOf(repaired, "web"));
  }

  @Test
  void aPartlyWrittenFileThatIsCompletedInTimeIsNotReported() {
    observe(0, "a.json", text(""));
    Output half = observe(100 * MS, "a.json", text("{\"service\""));
    assertEquals(400 * MS, half.wakeAt());
    Output whole = observe(399 * MS, "a.json", service("web", 80));
    assertEquals(List.of(), whole.reports());
    assertEquals(80, portOf(whole, "web"));
    assertEquals(List.of(), time(1000 * MS).reports());
  }

  @Test
  void aTemporarilyUnreadableFileStaysInEffect() {
    observe(0, "a.json", service("web", 80));
    Problem denied = new Problem("a.json", Position.START, "", "", "denied", "chmod");
    assertEquals(80, portOf(observe(1, "a.json", new PathState.Unreadable(denied)), "web"));
    assertEquals(List.of(denied), completeScan(2).quarantined().get("a.json"));
    assertEquals(
        List.of(new Report.Repaired("a.json")), observe(3, "a.json", service("web", 80)).reports());
  }

  @Test
  void aFileThatBecomesReadableInTimeIsNotReported() {
    PathState denied =
        new PathState.Unreadable(new Problem("a.json", Position.START, "", "", "denied", "chmod"));
    observe(0, "a.json", denied);
    assertEquals(List.of(), time(1999 * MS).reports());
    Output readable = observe(1999 * MS, "a.json", service("web", 80));
    assertEquals(80, portOf(readable, "web"));
    assertEquals(List.of(), readable.reports());
    assertEquals(3999 * MS, observe(1999 * MS, "a.json", denied).wakeAt());
    assertEquals(80, portOf(time(3998 * MS), "web"));
    assertEquals(1, time(3999 * MS).reports().size());
    assertEquals(80, portOf(time(4000 * MS), "web"));
  }

  @Test
  void aCompleteScanReportsProblemsAtOnceAndOnlyOnce() {
    observe(0, "a.json", text("nonsense"));
    assertEquals(1, completeScan(1).reports().size());
    assertEquals(List.of(), completeScan(2).reports());
    assertEquals(Set.of("a.json"), completeScan(3).quarantined().keySet());
  }

  @Test
  void atAColdStartTheFirstPathGetsAnIdAndTheSecondFileIsRefused() {
    SortedMap<String, PathState> all = new TreeMap<>();
    all.put("b.json", service("web", 2));
    all.put("a.json", service("web", 1));
    set.step(0, new Input.Seen(all));
    Output evaluated = completeScan(1);
    assertEquals(1, portOf(evaluated, "web"));
    assertEquals(Set.of("b.json"), evaluated.quarantined().keySet());
    assertEquals(
        "b.json:1:13: service.id: the service id is already used by a.json (\"web\"); give it"
            + " another id, or remove it from one of the two files",
        of(evaluated.quarantined(), "b.json").getFirst().toString());
  }

  @Test
  void aFileKeepsItsIdUntilItReleasesItToTheNextFile() {
    observe(0, "z.json", service("web", 1));
    observe(1, "a.json", service("web", 2));
    observe(2, "b.json", service("web", 3));
    assertEquals(1, portOf(completeScan(3), "web"));
    Output released = observe(4, "z.json", service("db", 9));
    assertEquals(2, portOf(released, "web"));
    assertEquals(List.of(new Report.Repaired("a.json")), released.reports());
    assertEquals(3, portOf(observe(5, "a.json", GONE), "web"));
  }

  @Test
  void theOtherDefinitionsOfAFileWithATakenIdAreInEffect() {
    observe(0, "a.json", service("web", 1));
    Output output =
        observe(
            1,
            "b.json",
            text("{\"services\": [{\"name\": \"web\"}, {\"name\": \"db\", \"port\": 5}]}"));
    assertEquals(1, portOf(output, "web"));
    assertEquals(5, portOf(output, "db"));
  }

  @Test
  void aServiceIsInEffectOnlyTogetherWithItsChecks() {
    observe(0, "a.json", text("{\"check\": {\"name\": \"c\", \"ttl\": 5}}"));
    String service = "{\"service\": {\"name\": \"web\", \"check\": {\"id\": \"c\", \"ttl\": 5}}}";
    Output output = observe(1, "b.json", text(service));
    assertFalse(output.inEffect().containsKey("b.json"));
    assertEquals(
        "the check id is already used by a.json",
        of(completeScan(2).quarantined(), "b.json").getFirst().reason());
    assertTrue(observe(3, "a.json", GONE).inEffect().containsKey("b.json"));
  }

  @Test
  void aNewVersionWithATakenIdLeavesTheOldVersionInEffect() {
    observe(0, "a.json", text("{\"check\": {\"name\": \"c\", \"ttl\": 5}}"));
    observe(1, "b.json", service("web", 80));
    String withTakenId =
        "{\"service\": {\"name\": \"web\", \"port\": 81, \"check\": {\"id\": \"c\", \"ttl\": 5}}}";
    Output output = observe(2, "b.json", text(withTakenId));
    assertEquals(80, portOf(output, "web"));
    assertEquals(
        DefinitionSet.InEffect.LAST_GOOD,
        ((Report.Refused) completeScan(3).reports().getFirst()).inEffect());
    assertEquals(81, portOf(observe(4, "a.json", GONE), "web"));
  }

  @Test
  void anIdThatMovesToAnotherFileInOneStepStaysInEffect() {
    observe(0, "a.json", service("web", 80));
    SortedMap<String, PathState> renamed = new TreeMap<>();
    renamed.put("a.json", GONE);
    renamed.put("b.json", service("web", 80));
    Output output = set.step(1, new Input.Seen(renamed));
    assertEquals(80, portOf(output, "web"));
    assertEquals(Set.of("b.json"), output.inEffect().keySet());
    assertEquals(List.of(), output.reports());
  }

  @Test
  void aRemovedIdStaysInEffectForItsSettleTime() {
    set = setWith(Duration.ofSeconds(5));
    observe(0, "a.json", service("web", 80));
    Output gone = observe(1, "a.json", GONE);
    assertFalse(gone.changed());
    assertEquals(5_000 * MS + 1, gone.wakeAt());
    assertFalse(time(5_000 * MS).changed());
    Output settled = time(5_000 * MS + 1);
    assertTrue(settled.changed());
    assertTrue(settled.inEffect().isEmpty());
    assertEquals(Long.MAX_VALUE, settled.wakeAt());
  }

  @Test
  void aRemovedIdThatReturnsInAnyFileInTimeCausesOneChange() {
    set = setWith(Duration.ofSeconds(5));
    observe(0, "a.json", service("web", 80));
    observe(1, "a.json", GONE);
    Output back = observe(4_000 * MS, "z.json", service("web", 81));
    assertEquals(81, portOf(back, "web"));
    assertEquals(Set.of("z.json"), back.inEffect().keySet());
    assertEquals(Long.MAX_VALUE, back.wakeAt());
    observe(4_001 * MS, "z.json", GONE);
    assertEquals(82, portOf(observe(4_002 * MS, "z.json", service("web", 82)), "web"));
    assertEquals(82, portOf(time(60_000 * MS), "web"));
  }

  @Test
  void aLingeringServiceGivesUpACheckThatAnotherFileDeclaresForIt() {
    set = setWith(Duration.ofSeconds(5));
    String whole = "{\"service\": {\"name\": \"web\", \"check\": {\"id\": \"c\", \"ttl\": 5}}}";
    observe(0, "a.json", text(whole));
    observe(1, "a.json", GONE);
    String moved = "{\"check\": {\"name\": \"c\", \"service_id\": \"web\", \"ttl\": 9}}";
    Output output = observe(2, "b.json", text(moved));
    assertEquals(List.of(), of(output.inEffect(), "a.json").services().getFirst().checks());
    assertEquals("c", of(output.inEffect(), "b.json").checks().getFirst().id());
  }

  @Test
  void aPureConfigurationFileIsNeitherDeclaredNorRefused() {
    Output output = observe(0, "agent.json", text("{\"node_name\": \"n\"}"));
    assertTrue(output.inEffect().isEmpty());
    assertTrue(completeScan(1).quarantined().isEmpty());
  }

  @Test
  void aNoticeIsReportedOnce() {
    Output output = observe(0, "a.json", service("my.web", 80));
    assertEquals(1, output.reports().size());
    assertEquals(List.of(), completeScan(1).reports());
  }

  @Test
  void onlyFilesThatHadDefinitionsHaveALastGoodVersion() {
    PathState good = service("web", 80);
    observe(0, "broken.json", good);
    PathState valid = service("db", 80);
    observe(0, "valid.json", valid);
    observe(0, "settings.json", text("{\"node_name\": \"web1\"}"));
    for (String path : List.of("broken.json", "settings.json", "new.json")) {
      observe(1, path, text("{"));
    }
    assertEquals(Map.of("broken.json", good, "valid.json", valid), set.lastGood());
  }

  @Test
  void theLastGoodVersionOfADeletedFileDoesNotReturn() {
    observe(0, "a.json", service("web", 80));
    observe(1, "a.json", GONE);
    observe(2, "a.json", text("{"));
    assertEquals(Map.of(), set.lastGood());
  }

  @Test
  void aServiceCanLeaveItsFileAndReturn() {
    PathState both = text("{\"services\": [{\"name\": \"web\"}, {\"name\": \"db\"}]}");
    observe(0, "a.json", both);
    assertEquals(-1, portOf(observe(1, "a.json", service("web", 80)), "db"));
    assertEquals(0, portOf(observe(2, "a.json", both), "db"));
    assertEquals(Map.of(), observe(3, "a.json", GONE).inEffect());
  }

  private Output observe(long now, String path, PathState pathState) {
    SortedMap<String, PathState> one = new TreeMap<>();
    one.put(path, pathState);
    return set.step(now, new Input.Seen(one));
  }

  private Output time(long now) {
    return set.step(now, new Input.TimePassed());
  }

  private Output completeScan(long now) {
    return set.step(now, new Input.ScanComplete());
  }

  private static PathState service(String name, int port) {
    return text("{\"service\": {\"name\": \"" + name + "\", \"port\": " + port + "}}");
  }

  private static PathState text(String text) {
    return new PathState.Contents(text.getBytes(StandardCharsets.UTF_8));
  }

  /** The port of the instance with this id; -1 if there is none. Fails if there are several. */
  private static int portOf(Output output, String id) {
    int found = -1;
    for (Declaration declaration : output.inEffect().values()) {
      for (ServiceDefinition service : declaration.services()) {
        if (service.service().id().equals(id)) {
          assertEquals(-1, found, "declared twice: " + id);
          found = service.service().port();
        }
      }
    }
    return found;
  }

  private static <T> T of(Map<String, T> byPath, String path) {
    return Objects.requireNonNull(byPath.get(path));
  }
}
