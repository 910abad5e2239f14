package io.discovery.snapshots;

import static io.discovery.api.Responses.assertStatus;
import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.RunningApi;
import io.discovery.api.ThreeServers;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Feature;
import io.discovery.backend.EarlierStates;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.catalog.Command;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.sessions.Session;
import io.discovery.os.TemporaryDirectory;
import io.discovery.runtime.Scheduler;
import io.discovery.snapshots.archive.ArchiveWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The automatic snapshots of all servers, listed and restored by name. */
@Timeout(120)
class StoredSnapshotEndpointsTest {
  private static final String NAME = "20270115T080000Z-4.snap";

  private final Path kept = Path.of("target", "snapshots-" + UUID.randomUUID());
  private final List<AutomaticSnapshots> opened = new ArrayList<>();
  private final RunningApi api =
      new RunningApi(RunningApi.ACCESS, (parts, _) -> List.of(automatic(parts)));

  private Feature.Running automatic(AgentParts parts) {
    opened.add(
        new AutomaticSnapshots(
            Scheduler.SYSTEM,
            Duration.ofDays(1),
            7,
            kept,
            parts.catalog(),
            () -> new AutomaticSnapshots.Cluster(ThreeServers.CLUSTER, List.of(RunningApi.LEADER)),
            () -> 1_800_000_000_000L));
    return new SnapshotsFeature.Automatic(
        parts, new SnapshotEndpoints(parts, kept), opened.getLast(), new EarlierStates());
  }

  @AfterEach
  void stop() throws IOException {
    api.close();
    if (Files.exists(kept)) {
      TemporaryDirectory.remove(kept);
    }
  }

  private static ForwardedResponse answered(int status, String body) {
    return new ForwardedResponse(
        status, List.of(), ResponsePart.of(body.getBytes(StandardCharsets.UTF_8)), "");
  }

  /** A state in which a session holds a key. */
  private static Snapshot locked() {
    Node node = new Node(RunningApi.NODE, "", "127.0.0.1", new TreeMap<>(), new TreeMap<>());
    Session session =
        Samples.session("s", RunningApi.NODE, List.of(), Duration.ofSeconds(15), Duration.ZERO);
    Snapshot now = Snapshot.EMPTY;
    for (Command each :
        List.of(
            new Command.Register(node, false, List.of(), List.of()),
            new Command.SessionCreate(session),
            new Command.KvAcquire("lock", new byte[] {1}, 0, "s"),
            new Command.KvPut("a", new byte[] {1}, 0, OptionalLong.empty()))) {
      now = Apply.apply(now, now.index() + 1, 1, each).next();
    }
    return now;
  }

  private void keep(String cluster) throws IOException {
    Files.createDirectories(kept);
    try (OutputStream out = Files.newOutputStream(kept.resolve(NAME))) {
      ArchiveWriter.write(locked(), 1, List.of(), cluster, out);
    }
  }

  private long sessions() {
    return api.catalog.published().snapshot().sessions().all().size();
  }

  private String holder() {
    return api.catalog.published().snapshot().kv().get("lock").orElseThrow().value().session();
  }

  @Test
  void theListHasAllSnapshotsAndNamesServersThatDoNotAnswer() throws IOException {
    keep(ThreeServers.CLUSTER);
    List<String> requests = Collections.synchronizedList(new ArrayList<>());
    api.servers.answers =
        (address, request) -> {
          requests.add(address + " " + request.target());
          return CompletableFuture.completedStage(
              answered(200, "[{\"Server\":\"server2\",\"Trouble\":\"\",\"Snapshots\":[]}]"));
        };
    String list = api.get("/v1/snapshot/list").body();
    assertTrue(list.startsWith("[{\"Server\":\"" + RunningApi.NODE + "\",\"Trouble\":\"\""), list);
    assertContains(
        list,
        "\"Name\":\"" + NAME + "\",\"Time\":\"2027-01-15T08:00:00Z\"",
        "\"Index\":4",
        "\"Current\":true,\"Verified\":true",
        "{\"Server\":\"server2\",\"Trouble\":\"\",\"Snapshots\":[]}",
        "\"Server\":\"server3\",\"Trouble\":\"its snapshots are unknown");
    assertEquals(List.of("10.0.0.2:8300 /v1/snapshot/list?local"), requests);
  }

  @Test
  void aSnapshotOfThisClusterIsRestoredWithItsSessions() throws IOException {
    keep(ThreeServers.CLUSTER);
    assertStatus(200, api.put("/v1/snapshot/restore/" + NAME, ""));
    assertEquals(1, sessions());
    assertEquals("s", holder());
  }

  @Test
  void sessionsInASnapshotOfAnotherClusterEnd() throws IOException {
    keep("6b1c1d2e-0000-4000-8000-00000000dead");
    assertTrue(api.get("/v1/snapshot/list?local").body().contains("\"Current\":false"));
    assertStatus(200, api.put("/v1/snapshot/restore/" + NAME, ""));
    assertEquals(0, sessions());
    assertEquals("", holder());
    assertTrue(api.catalog.published().snapshot().kv().get("a").isPresent());
  }

  @Test
  void theServerWithTheSnapshotRestoresIt() {
    List<ForwardedRequest> requests = Collections.synchronizedList(new ArrayList<>());
    api.servers.answers =
        (_, request) -> {
          requests.add(request);
          return CompletableFuture.completedStage(answered(200, ""));
        };
    assertStatus(200, api.put("/v1/snapshot/restore/" + NAME, ""));
    assertEquals("PUT", requests.getFirst().method());
    assertEquals("/v1/snapshot/restore/" + NAME + "?local", requests.getFirst().target());
  }

  @Test
  void theExplanationOfTheServersNamesAnOverdueSnapshot() {
    assertFalse(api.get("/v1/agent/why/consul").body().contains("snapshot"));
    api.catalog.lead("");
    var _ = opened.getFirst().run();
    String why = api.get("/v1/agent/why/consul").body();
    assertContains(why, "snapshots are paused: this server has no leader");
    assertFalse(api.get("/v1/agent/why/web").body().contains("snapshot"));
  }

  @Test
  void anUnknownSnapshotIsRefusedWithARemedy() {
    assertStatus(
        404,
        api.put("/v1/snapshot/restore/" + NAME, ""),
        "list the snapshots with \"discovery snapshot list\"",
        "server2 does not answer: no answer");
    assertStatus(404, api.put("/v1/snapshot/restore/node-id?local", ""));
  }
}
