package io.discovery.acceptance.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Json;
import io.discovery.acceptance.Servers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Five servers are cut into three and two: each side sends one notification. */
class PartitionNotificationTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  @Test
  void eachSideSendsOneMessage() throws IOException {
    assumeTrue(Namespaces.ALLOWED, "a partition needs network namespaces");
    Path file = Files.createFile(Distribution.directory("notify-partition").resolve("messages"));
    // The hold time must exceed the time between gossip's findings about the two servers.
    String keys =
        "\"autopilot\": {\"cleanup_dead_servers\": false}, \"notify\": {\"contacts\": [\"file\"], \"hold\": \"20s\", \"channels\": {\"file\": {\"args\": [\"/bin/sh\", \"-c\", \"cat >> %s\"]}}}"
            .formatted(file);
    try (Namespaces network = new Namespaces(5);
        Servers servers =
            new Servers("notify-partition", 5, 5, _ -> keys).on(network).withRaftMultiplier(3)) {
      List<Agent> all = Stream.generate(servers::start).limit(5).toList();
      for (Agent each : all) {
        Eventually.await(
            "five servers",
            () -> each.http().json("/v1/health/service/consul?passing").elements(),
            found -> found.size() == 5);
      }
      network.lose(Losses.between(5, List.of(List.of(1, 2, 3), List.of(4, 5))));
      List<String> subjects =
          Eventually.await("both sides", TIMEOUT, () -> subjects(file), found -> found.size() >= 2);
      assertEquals(2, subjects.size(), subjects::toString);
      assertTrue(
          subjects.getFirst().startsWith("[URGENT] server4 has no leader"), subjects::toString);
      assertTrue(
          subjects.getLast().startsWith("[WARNING] server4, server5 are down"), subjects::toString);

      network.lose(Losses.NONE);
      subjects =
          Eventually.await(
              "both recoveries",
              TIMEOUT,
              () -> subjects(file),
              found -> found.stream().filter(each -> each.startsWith("[OK]")).count() == 2);
      assertEquals(4, subjects.size(), subjects::toString);
    }
  }

  private static List<String> subjects(Path file) throws IOException {
    String text = Files.readString(file);
    return text.substring(0, text.lastIndexOf('\n') + 1)
        .lines()
        .map(line -> Json.of(line).get("Subject").text())
        .sorted()
        .toList();
  }
}
