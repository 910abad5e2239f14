package io.discovery.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.FeatureAgent;
import io.discovery.api.RunningApi;
import io.discovery.catalog.Command;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.FleetCommands;
import io.discovery.catalog.RollingCommands;
import io.discovery.catalog.fleet.PuppetRun;
import io.discovery.catalog.fleet.PuppetStatus;
import io.discovery.catalog.fleet.ResourceChange;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.rolling.Turn;
import io.discovery.command.VerbRun;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionsTest extends Site {
  private static final String PATH = "/v1/fleet/puppet";

  private void puppet(String version, int failed, int pending, String report) throws IOException {
    Path summary =
        Files.writeString(
            data.resolve("last_run_summary.yaml"),
            """
            version: {%s}
            application: {converged_environment: production}
            resources: {total: 9, changed: 1, failed: %d}
            time: {total: 19.5, last_run: %d}
            events: {noop: %d}
            report: {%s}
            """
                .formatted(version, failed, now, pending, report));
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
          0 | 0 | status: changed | new | []
          0 | 1 | status: changed | new | []
          1 | 0 | status: failed  | new | [failed]
          0 | 2 | turn: postponed | old | [held]
          1 | 2 | turn: postponed | old | [failed, held]
          0 | 2 | noop: true      | old | [noop]
          1 | 2 | noop: true      | old | [failed, noop]
          """)
  void aMachineRunsTheVersionThatWasLastApplied(
      int failed, int pending, String report, String version, String flags) throws IOException {
    puppet("config: old", 0, 0, "");
    puppet("config: new", failed, pending, report);
    assertEquals(
        List.of(version, "new", flags),
        List.of(own().version(), own().lastRunVersion(), own().flags().toString()));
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
    long version = agent.parts().state().rolling().of("a").version();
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
  void anAgentWithoutTheRoutesIsReportedAsOld() throws IOException {
    try (FeatureAgent old =
        new FeatureAgent(_ -> _ -> {}, Files.createDirectory(data.resolve("old")))) {
      for (String verb : List.of("fleet", "consumers web")) {
        VerbRun.of(feature, verb, old.addressOption()).fails(1, "older than 0.5.0");
      }
    }
  }

  @Test
  void runsDuringAnOutageAreReportedInTheirOrder() throws IOException {
    serversAreDown = true;
    puppet("config: good", 0, 0, "");
    Files.writeString(
        data.resolve("changed_resources"), "File[/a]\tWeb\n".repeat(99) + "Exec[...]\tWeb\theld\n");
    puppet("config: bad", 0, 1, "turn: postponed");
    serversAreDown = false;
    submitted.clear();
    pass(600);

    assertEquals("good", own().version());
    assertEquals(3, submitted.size(), "two runs, and that lookups are recorded");
    var held = (FleetCommands.ReportPuppet) submitted.get(1);
    assertTrue(
        held.resources()
            .contains(new ResourceChange("Exec[...]", "Web", ResourceChange.Effect.HELD)));
    assertEquals(21_000, held.endedMillis(now * 1000) - held.startedMillis(now * 1000));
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
            "older than 0.5.0",
            "set config_version")) {
      assertTrue(shown.contains(each), shown);
    }
    VerbRun.of(feature, "fleet -service none", agent.addressOption()).fails(1, "No machine");
  }

  @Test
  void aVersionInAnyStyleOfYamlIsShownOnOneLine() throws IOException {
    for (List<String> each :
        List.of(
            List.of("a1 Zoë\n    fix", "a1 Zoë fix"),
            List.of("'a2: it''s cut", "a2: it's cut"),
            List.of("\"a3\\e[1m cut", "a3 [1m cut"),
            List.of("|\n    a4\n    b\n", "a4 b"),
            List.of("!binary |-\n    Wm/Dqw==", "Zoë"),
            List.of("[*a", "plain"))) {
      byte[] source = ("  config: " + each.getFirst()).getBytes(StandardCharsets.UTF_8);
      puppet("config: plain, config_yaml: " + HexFormat.of().formatHex(source), 0, 0, "");
      assertEquals(each.getLast(), own().version());
    }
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
    assertTrue(body.contains("commit-a") && body.contains("(hidden)"), body);
    assertFalse(body.contains("commit-b") || body.contains("closed"), body);
  }
}
