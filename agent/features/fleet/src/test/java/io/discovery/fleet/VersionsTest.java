package io.discovery.fleet;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.RunningApi;
import io.discovery.catalog.Command;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.apply.RequiredLevel;
import io.discovery.catalog.fleet.PuppetRun;
import io.discovery.catalog.fleet.ResourceChange;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.checks.PuppetFiles;
import io.discovery.command.VerbRun;
import io.discovery.fleet.part.FleetCommands;
import io.discovery.fleet.part.PuppetStatus;
import io.discovery.rolling.part.RollingCommands;
import io.discovery.rolling.part.RollingState;
import io.discovery.rolling.part.Turn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionsTest extends Site {
  private static final String PATH = "/v1/fleet/puppet";

  /** The copies of real runs, which RunOutcomeTest records. */
  private static final Path RUNS = Path.of("../../../examples/demo/runs");

  private void puppet(String version, String run) throws IOException {
    replay(data, version, run);
  }

  private void replay(Path directory, String version, String run) throws IOException {
    Files.createDirectories(directory);
    Files.copy(
        RUNS.resolve(run).resolve("changed_resources"),
        directory.resolve("changed_resources"),
        StandardCopyOption.REPLACE_EXISTING);
    Path summary =
        Files.writeString(
            directory.resolve("last_run_summary.yaml"),
            Files.readString(RUNS.resolve(run).resolve("last_run_summary.yaml"))
                .replaceFirst("config: .*", "config: " + version)
                .replaceFirst("total: .*\n  last_run: .*", "total: 19.5\n  last_run: " + now));
    Files.setLastModifiedTime(summary, FileTime.fromMillis(now * 1000));
    pass(6);
  }

  private void other(String node, String version, long age) {
    register(node);
    PuppetRun run =
        new PuppetRun(
            now - age,
            now - age,
            version,
            "production",
            0,
            0,
            0,
            PuppetRun.Outcome.APPLIED,
            false,
            "");
    var _ =
        submit(
            new FleetCommands.ReportPuppet(
                node, new PuppetStatus(run, null, 3600), List.of(), now));
  }

  private FleetJson.MachineVersion own() {
    return get(PATH + "?node=" + RunningApi.NODE, FleetJson.Versions.class).machines().getFirst();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          changed     | new | []
          unchanged   | new | []
          one-noop    | new | []
          failed      | new | [failed]
          held        | old | [held]
          failed-held | old | [failed, held]
          noop        | old | [noop]
          failed-noop | old | [failed, noop]
          """)
  void aMachineRunsTheVersionThatWasLastApplied(String run, String version, String flags)
      throws IOException {
    puppet("old", "changed");
    puppet("new", run);
    assertEquals(
        List.of(version, "new", flags),
        List.of(own().version(), own().lastRunVersion(), own().flags().toString()));
  }

  @Test
  void aPartialRunIsReportedOnce_andChangesNeitherVersionNorState() throws IOException {
    puppet("old", "failed");
    submitted.clear();
    replay(PuppetFiles.ofPartialRun(data), "new", "changed");
    assertEquals(
        List.of("old", "old", "failed"),
        List.of(own().version(), own().lastRunVersion(), own().state()));

    reporter = new Reporter(agent.parts(), data, data, this::submit);
    pass(6);
    assertEquals(List.of(FeatureLevel.PARTIAL_RUNS), levelsOfPartialRuns());
  }

  private List<Integer> levelsOfPartialRuns() {
    return submitted.stream()
        .filter(it -> it instanceof FleetCommands.ReportPuppet run && run.status().hasPartialRun())
        .map(RequiredLevel::of)
        .toList();
  }

  private void registerWeb(SerfHealth health) {
    Node node = Node.ofAgent("a", "a", "192.0.2.1");
    var _ =
        submit(
            new Command.Register(
                node, false, List.of(Service.of("web", "web", 80)), List.of(health.check())));
  }

  private void declareTurn(Turn.State state) {
    var turn = new Turn.Request("t", List.of("web"), false, state, "puppet", "", 1000, "output");
    long version = RollingState.in(agent.parts().state()).of("a").version();
    var _ = submit(new RollingCommands.Declare("a", version, List.of(turn)));
  }

  private List<String> rows() {
    return get(PATH + "?node=a&service=web", FleetJson.Versions.class).machines().stream()
        .map(it -> String.join(" ", it.version(), it.state(), it.status(), it.message()).strip())
        .toList();
  }

  @Test
  void aMachineHasFailedAsLongAsItsTurnHas() {
    other("a", "v1", 0);
    registerWeb(SerfHealth.ALIVE);
    declareTurn(Turn.State.WAITING);
    declareTurn(Turn.State.FAILED);
    assertEquals(List.of("v1 failed critical its turn has failed"), rows());
    declareTurn(Turn.State.DONE);
    assertEquals(List.of("v1 ok passing"), rows());
  }

  @Test
  void aFailedOrAbsentMachineIsDownUntilItIsRetired() {
    other("a", "v1", 0);
    registerWeb(SerfHealth.ALIVE);
    var _ = submit(new ExpectedCommands.Declare("a", List.of("web"), false));
    registerWeb(SerfHealth.FAILED);
    assertEquals(List.of("v1 down critical its agent does not answer"), rows());
    var _ = submit(new Command.DeregisterNode("a"));
    assertEquals(List.of("v1 down critical its agent has left the cluster"), rows());
    var _ = submit(new ExpectedCommands.Retire("a", "bob"));
    assertEquals(List.of(), rows());
  }

  @Test
  void runsDuringAnOutageAreReportedInTheirOrder() throws IOException {
    serversAreDown = true;
    puppet("good", "changed");
    puppet("bad", "held");
    serversAreDown = false;
    submitted.clear();
    pass(600);

    assertEquals("good", own().version());
    assertEquals(3, submitted.size(), "two runs, and that lookups are recorded");
    var held = (FleetCommands.ReportPuppet) submitted.get(1);
    assertTrue(
        held.resources()
            .contains(
                new ResourceChange(
                    "File[/srv/web/version]", "Profile::Web", ResourceChange.Effect.HELD)));
    assertEquals(21_000, held.endedMillis(now * 1000) - held.startedMillis(now * 1000));
  }

  @Test
  void theVersionOfAHeldMachineOutlastsARestartWithoutServers() throws IOException {
    serversAreDown = true;
    puppet("old", "changed");
    puppet("new", "held");
    serversAreDown = false;
    reporter = new Reporter(agent.parts(), data, data, this::submit);
    pass(10);
    assertEquals(List.of("old", "held"), List.of(own().version(), own().state()));
    assertFalse(Files.exists(data.resolve("unsent-run")));
  }

  @Test
  void manyChangedResourcesLeaveRoomForAHeldOne() throws IOException {
    puppet("old", "held");
    Path resources = data.resolve("changed_resources");
    Files.writeString(
        resources,
        Files.readString(RUNS.resolve("changed/changed_resources")).repeat(99)
            + Files.readString(resources));
    assertTrue(
        sampleAfterRestart().stream().anyMatch(it -> it.effect() == ResourceChange.Effect.HELD));
  }

  private List<ResourceChange> sampleAfterRestart() {
    RunReports reports = new RunReports(RunningApi.NODE, data, data);
    reports.read(List.of());
    return requireNonNull(reports.due(now)).resources();
  }

  @Test
  void puppetCanBeDisabledAndEnabledBeforeItsFirstRun() throws IOException {
    Path lock =
        Files.writeString(
            data.resolve("agent_disabled.lock"), "{\"disabled_message\":\"debugging\"}");
    pass(10);
    assertTrue(run("fleet").contains("Puppet is disabled: debugging"));
    Files.delete(lock);
    pass(10);
    assertEquals(List.of("unknown"), own().flags());
  }

  @Test
  void aRunFromTheFutureIsNotRecent() {
    other("a", "v1", -86_400);
    assertTrue(run("fleet").contains("1 overdue"));
  }

  @Test
  void machinesAreGroupedWhateverServerHasCompiledTheirCatalogsAndWhen() {
    other("a", "pm1-production-3c4d5e6", 0);
    other("b", "pm2-production-3c4d5e6", 7200);
    other("c", Long.toString(now - 5), 0);
    other("d", Long.toString(now - 9), 0);
    register("e");
    String shown = run("fleet").replaceAll(" +", " ");
    for (String each :
        List.of(
            "\nproduction-3c4d5e6 production 2 1 ok, 1 overdue",
            "(no config_version) production 2 2 ok",
            "has not reported yet",
            "set config_version")) {
      assertContains(shown, each);
    }
    VerbRun.of(feature, "fleet -service none", agent.addressOption()).fails(1, "No machine");
  }

  @Test
  void aReaderSeesOnlyItsNodes_andVersionsOnlyOfItsAgents() throws IOException {
    enableAcls();
    List.of("a", "b", "closed").forEach(node -> other(node, "commit-" + node, 0));
    String token =
        agent.token(
            "node 'a' { policy = 'read' } node 'b' { policy = 'read' } agent 'a' { policy = 'read'"
                + " }");
    String body = agent.api.send("GET", PATH, "", "X-Consul-Token", token).body();
    assertContains(body, "commit-a", "(hidden)");
    assertLacks(body, "commit-b", "closed");
  }
}
