package io.discovery.templates;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.registry.InstanceKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When files are rendered, and when they count as stuck. */
class TemplateLoopTest extends LoopFixture {
  TemplateLoopTest(@TempDir Path data) throws IOException {
    super(data);
  }

  @Test
  void nothingIsWrittenBeforeTheFirstAnswer_andSilenceCountsAfterFifteenSeconds()
      throws IOException {
    declare(web);
    pass(14);
    assertEquals("", problem());
    pass(2);
    assertStuck("the catalog cannot be read");
    assertEquals(Optional.empty(), content(web));
    instances("web", "a");
    assertEquals(Optional.of("a;"), content(web));
    helperReports("");
    assertEquals("", problem());
  }

  @Test
  void aSingleChangeIsWrittenAtOnce_andFurtherOnesAfterTheInterval() throws IOException {
    aGoodFile();
    instances("web", "a", "b");
    assertEquals(Optional.of("a;b;"), content(web));
    assertEquals(1, wakeups());
    instances("web", "b");
    instances("web", "b", "c");
    pass(2.9);
    assertEquals(Optional.of("a;b;"), content(web));
    pass(0.1);
    assertEquals(Optional.of("b;c;"), content(web));
  }

  @Test
  void anAnswerThatChangesNothingWakesNoHelper_andTheNextQueryBlocks() throws IOException {
    aGoodFile();
    instances("web", "a");
    assertEquals(0, wakeups());
    assertEquals(1, open().size());
    assertTrue(open().getFirst().target().endsWith("&index=" + index), open()::toString);
  }

  @Test
  void filesWithOneReloadCommandShareTheInterval() throws IOException {
    Template shop = pool("shop", RELOAD);
    Template db = pool("db", ", 'reload': ['systemctl', 'reload', 'pgbouncer']");
    declare(web, shop, db);
    instances("web", "a");
    instances("shop", "b");
    instances("db", "c");
    assertEquals(Optional.empty(), content(shop));
    assertEquals(Optional.of("c;"), content(db));
    pass(3);
    assertEquals(Optional.of("b;"), content(shop));
  }

  @Test
  void withTooFewInstancesTheLastGoodFileStays() throws IOException {
    aGoodFile();
    instances("web");
    assertStuck("web has 0 healthy instances, fewer than min_instances (1)");
    assertEquals(Optional.of("a;"), content(web));
    instances("web", "b");
    assertEquals("", problem());
    assertEquals(Optional.of("b;"), content(web));
  }

  @Test
  void aContentThatWaitsForTheIntervalIsDroppedWhenItIsOutdated() throws IOException {
    aGoodFile();
    instances("web", "a", "b");
    instances("web", "b");
    instances("web", "a", "b");
    pass(10);
    assertEquals(Optional.of("a;b;"), content(web));
  }

  @Test
  void aTemplateKeepsUsingItsServiceWhileNothingChanges() throws IOException {
    aGoodFile();
    agent.parts().lookups().collect(_ -> {});
    pass(120);
    Set<String> used = new HashSet<>();
    agent.parts().lookups().collect(each -> used.add(each.service() + " " + each.via()));
    assertEquals(Set.of("web TEMPLATE"), used);
  }

  @Test
  void anElectionMakesNoFileStuck() throws IOException {
    aGoodFile();
    refuse(500, "No cluster leader");
    assertEquals(List.of(), open(), "the request is repeated after a pause");
    pass(5);
    assertEquals("", problem());
    instances("web", "a");
    pass(30);
    assertEquals("", problem());
  }

  /** Otherwise its check would pass, and the incident would be resolved and opened again. */
  @Test
  void aStuckFileStaysStuckDuringAnElection() throws IOException {
    aGoodFile();
    instances("web");
    refuse(500, "No cluster leader");
    assertStuck("fewer than min_instances");
    pass(16);
    assertStuck("No cluster leader");
    instances("web", "a");
    assertEquals("", problem());
  }

  @Test
  void anInstanceThatIsLeftOutIsStillNamedDuringAnElection() {
    declare(Declarations.template("'path': '/etc/hosts', 'service': 'web', 'format': 'hosts'"));
    instances("web", "a", "no host");
    refuse(500, "No cluster leader");
    assertEquals(1, loop.states().getFirst().omitted().size());
  }

  @ParameterizedTest
  @CsvSource({
    "403, Permission denied",
    "404, a server runs a version of discovery that does not support templates"
  })
  void aLastingRefusalIsNamed_andTheFileStays(int status, String shown) throws IOException {
    aGoodFile();
    refuse(status, "Permission denied");
    pass(16);
    assertStuck(shown);
    assertEquals(Optional.of("a;"), content(web));
  }

  @Test
  void aTemplateWaitsForTheAnswersOfAllItsDatacenters() throws IOException {
    Template both =
        Declarations.template(
            "'path': '/etc/both', 'service': 'web', 'content':"
                + " '{{#instances}}{{node}}{{/instances}} {{#far}}{{node}}{{/far}}', 'data':"
                + " {'far': {'service': 'db', 'datacenter': 'paris'}}");
    declare(both);
    instances("web", "a");
    assertEquals(Optional.empty(), content(both));
    answer("&dc=paris", "far", "p");
    assertEquals(Optional.of("a p"), content(both));
  }

  @Test
  void aQueryFailsOverWhileItsDatacenterIsEmpty_andKeepsWhatItLastRead() throws IOException {
    Template query =
        Declarations.template(
            "'path': '/etc/q', 'query': 'near', 'failover': true, 'interval': '0s', 'content':"
                + " '{{#instances}}{{node}}{{/instances}}'");
    declare(query);
    respondWithFailover("oslo", "rome");
    respond("dc=oslo", 500, "No path".getBytes(StandardCharsets.UTF_8));
    instances("dc=rome", "r");
    respond("dc=rome", 500, "No leader".getBytes(StandardCharsets.UTF_8));

    assertEquals(Optional.of("r"), content(query));
    assertEquals("", problem());
    assertEquals(2, loop.states().getFirst().omitted().size());

    pass(2);
    instances("dc=oslo", "o");
    assertEquals(Optional.of("o"), content(query));
    respond("dc=oslo", 500, "No path".getBytes(StandardCharsets.UTF_8));
    instances("dc=rome", "r");
    assertEquals(Optional.of("r"), content(query));

    instances("near", "a");
    pass(5);
    assertEquals(Optional.of("a"), content(query));
    assertEquals(1, open().size());
  }

  @Test
  void aHelperThatWritesNothingCountsAfterFifteenSeconds() {
    declare(web);
    instances("web", "a");
    pass(14);
    assertEquals("", problem());
    pass(2);
    assertStuck("journalctl -u discovery-templates");
  }

  @Test
  void aFailedCommandIsNamedWithoutItsOutput_untilTheHelperSucceeds() throws IOException {
    aGoodFile();
    instances("web", "b");
    helperReports("validate_cmd has failed with status 1: password s3cr3t\nwith status 2: s3cr3t");
    assertStuck("with status 1; its output is in " + helper.state().resolve(web.id() + ".status"));
    assertFalse(problem().contains("s3cr3t"), this::problem);
    instances("web", "c");
    pass(5);
    assertStuck("with status 1");
    helperReports("");
    assertEquals("", problem());
  }

  @Test
  void aFailedReloadIsRepeatedSoon_andThenOnceAMinute() throws IOException {
    aGoodFile();
    instances("web", "b");
    helperReports("reload has failed with status 1: ");
    var _ = wakeups();
    pass(5);
    assertNotEquals(0, wakeups());
    pass(120);
    var _ = wakeups();
    for (int minute = 0; minute < 3; minute++) {
      pass(60);
      assertEquals(1, wakeups());
    }
  }

  @Test
  void theHelperRunsWithinAMinuteAndAHalf_toUndoChangesByHand() throws IOException {
    aGoodFile();
    for (int round = 0; round < 3; round++) {
      pass(90);
      assertNotEquals(0, wakeups());
    }
  }

  @Test
  void aContentThatCannotBeStoredIsStuck_andIsStoredLater() throws IOException {
    Files.createFile(helper.rendered());
    declare(web);
    instances("web", "a");
    assertStuck(helper.rendered().toString());
    Files.delete(helper.rendered());
    pass(60);
    assertEquals(Optional.of("a;"), content(web));
  }

  @Test
  void aRemovedTemplateLosesItsContentAndItsQuery_andOtherFilesStay() throws IOException {
    aGoodFile();
    Path other = Files.createFile(helper.rendered().resolve("notes"));
    declare();
    assertEquals(Optional.empty(), content(web));
    assertTrue(Files.exists(other));
    assertEquals(List.of(), open());
    assertEquals(1, wakeups());
    pass(600);
    assertEquals(0, wakeups());
  }

  @Test
  void anInstanceIsInUseUntilAFileWithoutItIsReloaded() throws IOException {
    List<InstanceKey> first = List.of(new InstanceKey("a", ""));
    aGoodFile();
    instances("web", "b");
    helperReports("reload has failed");
    assertEquals(List.of("/etc/web"), loop.poolsWith("dc1", first));
    helperReports("");
    assertEquals(List.of(), loop.poolsWith("dc1", first));
  }

  @Test
  void aFileThatPuppetPausesIsStuckOnlyAfterTenMinutes() throws IOException {
    aGoodFile();
    Files.writeString(helper.state().resolve(web.id() + ".status"), "paused\n\n");
    instances("web", "b");
    pass(590);
    assertEquals("", problem());
    pass(20);
    assertStuck("a Puppet run");
  }
}
