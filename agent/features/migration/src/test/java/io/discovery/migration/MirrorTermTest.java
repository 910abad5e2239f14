package io.discovery.migration;

import static io.discovery.api.Responses.assertStatus;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.RunningApi;
import io.discovery.backend.CommandFailure;
import io.discovery.catalog.mirror.Mirror;
import io.discovery.catalog.registry.Registry;
import io.discovery.document.DocumentException;
import io.discovery.document.Fields;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problems;
import io.discovery.fixtures.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rounds of the mirror, by "The mirror" in docs/start/consul.md. */
@Timeout(120)
class MirrorTermTest {
  private static final String OF_AGENT =
      "{'CheckID': 'serfHealth', 'Name': 's', 'Status': 'passing'}";

  @AutoClose private final RunningApi ours = new RunningApi();
  @AutoClose private final ScriptedConsul consul = new ScriptedConsul();
  private final AtomicBoolean leads = new AtomicBoolean(true);
  private MirrorTerm term = newTerm();

  MirrorTermTest() throws IOException {
    register("a", "web", "passing");
  }

  private MirrorTerm newTerm() {
    return new MirrorTerm(ours.catalog, "home", leads::get);
  }

  private void register(String node, String service, String status) {
    consul.put(
        "/v1/catalog/register",
        """
        {'Node': '%s', 'Address': '192.0.2.1', 'Service': {'Service': '%s', 'Port': 80},
         'Checks': [{'Name': 'c-%2$s', 'ServiceID': '%2$s', 'Status': '%3$s'}, %4$s]}
        """
            .formatted(node, service, status, OF_AGENT));
  }

  private static MirrorSettings settings(String keys) {
    byte[] json = ("{" + keys + "}").replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    Problems problems = new Problems("test.json");
    try {
      MirrorSettings read =
          MirrorKeys.read(Fields.of(JsonDocument.readObject("test.json", json), problems));
      assertEquals(List.of(), problems.all());
      return read;
    } catch (DocumentException e) {
      throw new AssertionError(e);
    }
  }

  private void round(String more) {
    term.round(settings("'addresses': ['" + consul.address() + "']" + more));
  }

  private void round() {
    round("");
  }

  private Registry registry() {
    return ours.catalog.published().snapshot().registry();
  }

  /** Node and status of each instance. */
  private List<String> instances(String service) {
    return registry().instances(service).stream()
        .map(each -> each.node().value().name() + " " + each.status().wireName())
        .toList();
  }

  @Test
  void changesOfChecksAndServicesArriveInTheNextRound() {
    round();
    assertEquals(List.of("a passing"), instances("web"));
    register("a", "web", "critical");
    register("b", "web", "warning");
    round();
    assertEquals(List.of("a critical", "b warning"), instances("web"));
    consul.put("/v1/catalog/deregister", "{'Node': 'a', 'ServiceID': 'web'}");
    round();
    assertEquals(List.of("b warning"), instances("web"));
  }

  @Test
  void onlyListsWhoseIndexHasChangedAreRead_andAQuietRoundWritesNothing() {
    round();
    long index = ours.catalog.published().snapshot().index();
    consul.requests.clear();
    round();
    assertEquals(index, ours.catalog.published().snapshot().index());
    assertEquals(3, consul.requests.size(), consul.requests::toString);
    register("a", "web", "warning");
    round();
    assertEquals(List.of("a warning"), instances("web"));
    assertTrue(
        consul.requests.stream().allMatch(it -> it.startsWith("GET ") && !it.contains("/service/")),
        consul.requests::toString);
  }

  @Test
  void aMirroredEntryThatIsRemovedByHandReturns() {
    round();
    assertStatus(200, ours.put("/v1/catalog/deregister", "{\"Node\": \"a\"}"));
    assertEquals(List.of(), instances("web"));
    round();
    assertEquals(List.of("a passing"), instances("web"));
  }

  @Test
  void theServicesOfAnAgentThatHasLeftStayForTheHandover() {
    round();
    consul.put("/v1/catalog/deregister", "{'Node': 'a'}");
    round(", 'handover': '1h'");
    assertEquals(List.of("a passing"), instances("web"));
    round(", 'handover': '0s'");
    assertEquals(List.of(), instances("web"));
  }

  @ParameterizedTest
  @CsvSource({
    "/v1/health/state/any, 500, No cluster leader",
    "/v1/health/service/web, 403, Permission denied",
    "/v1/catalog/services, 200, {}",
    "/v1/catalog/nodes, 200, []",
    "/v1/catalog/nodes, 200, <html>",
    "/v1/agent/caller, 200, {}"
  })
  void theLastStateStaysWhileConsulCannotBeRead(String path, int status, String body) {
    round(", 'handover': '0s'");
    register("b", "web", "passing");
    consul.answer(path, status, body);
    round(", 'handover': '0s'");
    assertEquals(List.of("a passing"), instances("web"));
    consul.reset(path);
    round(", 'handover': '0s'");
    assertEquals(List.of("a passing", "b passing"), instances("web"));
  }

  @Test
  void theAddressesAreTriedInTurn() throws IOException {
    try (ScriptedConsul first = new ScriptedConsul()) {
      first.answer("/v1/health/state/any", 500, "No cluster leader");
      term.round(
          settings("'addresses': ['%s', '%s']".formatted(first.address(), consul.address())));
      assertEquals(List.of("a passing"), instances("web"));
    }
  }

  @Test
  void aTokenFileThatAppearsLaterIsUsed(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("token");
    round(", 'token_file': '" + file + "'");
    assertEquals(List.of(), consul.requests);
    Files.writeString(file, "s3cr3t\n");
    round(", 'token_file': '" + file + "'");
    assertEquals(List.of("a passing"), instances("web"));
    assertTrue(consul.requests.stream().allMatch(it -> it.endsWith(" s3cr3t")));
  }

  @Test
  void aServiceThatConsulCannotBeAskedForIsSkipped_andTheOthersAreMirrored() {
    register("a", "odd", "passing");
    consul.answer("/v1/health/service/odd", 301, "");
    round();
    assertEquals(List.of(), instances("odd"));
    assertEquals(List.of("a passing"), instances("web"));
  }

  @Test
  void proxiesAreLeftOut_andWhatDnsCannotCarryIsAdjusted() {
    consul.answer(
        "/v1/health/service/web",
        200,
        """
        [{'Node': {'Node': 'a'}, 'Service': {'Kind': 'connect-proxy', 'ID': 'p', 'Service': 'web'}},
         {'Node': {'Node': 'a'}, 'Service': {'ID': 'web', 'Service': 'web', 'Port': 70000},
          'Checks': [{'Node': 'a', 'CheckID': 'c', 'ServiceID': 'web', 'Status': 'unknown'}]}]
        """);
    round();
    assertEquals(List.of("a critical"), instances("web"));
    assertEquals(65_535, registry().instances("web").getFirst().service().value().port());
  }

  @Test
  void aLeaderWithoutTheKeyRemovesNothing_butEnabledFalseDoes() {
    round();
    term = newTerm();
    term.round(null);
    assertEquals(List.of("a passing"), instances("web"));
    round(", 'enabled': false");
    assertEquals(Set.of(RunningApi.NODE), registry().nodes().keySet());
  }

  @Test
  void aNewLeaderKeepsTheTimeAtWhichConsulWasLastRead_untilItReadsIt() {
    round();
    long lastRead = Instant.parse("2020-02-02T00:00:00Z").toEpochMilli();
    Mirror.outdate(registry(), lastRead).forEach(each -> Await.result(ours.catalog.submit(each)));
    term = newTerm();
    term.round(null);
    assertEquals(lastRead, term.updatedAt());
    assertEquals(lastRead, Mirror.summary(registry()).outdatedSince().orElseThrow());
    round();
    assertTrue(term.updatedAt() > lastRead);
    assertTrue(Mirror.summary(registry()).outdatedSince().isEmpty());
  }

  @Test
  void aServerThatNoLongerLeadsWritesNothing() {
    leads.set(false);
    round();
    assertEquals(List.of(), instances("web"));
  }

  @Test
  void aRoundWhoseWritesFailDoesNotCountAsAnUpdate() {
    long before = term.updatedAt();
    ours.catalog.failWith(CommandFailure.Kind.NO_LEADER);
    round();
    assertEquals(before, term.updatedAt());
  }
}
