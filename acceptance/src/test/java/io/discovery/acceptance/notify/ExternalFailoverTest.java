package io.discovery.acceptance.notify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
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
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * External checks go on when the server that runs a third of them, and leads, is killed. {@code
 * -Dexternal.checks=1000} sets their number.
 */
@Tag("release")
class ExternalFailoverTest {
  /** More than the leader assigns in one entry of the log. */
  private static final int CHECKS = Integer.getInteger("external.checks", 600);

  private static final int INTERVAL_SECONDS = 10;

  @Test
  void everyCheckRunsAgainAndNoMailNamesAHealthyTarget() throws IOException {
    assumeTrue(Postfix.canRun(), "Postfix needs root");
    Path files = Distribution.directory("external-files");
    try (Postfix postfix = new Postfix();
        Receiver targets = new Receiver();
        Servers servers =
            new Servers(
                    "external-failover",
                    3,
                    3,
                    _ ->
                        "\"notify\": {\"contacts\": [\"%s\"], \"smtp\": {\"port\": %d}, \"hold\": \"15s\"}"
                            .formatted(Postfix.MAILBOX, postfix.port()),
                    "-config-dir=" + files)
                .withRaftMultiplier(2)) {
      List<Agent> all = List.of(servers.start(), servers.start(), servers.start());
      all.forEach(Agent::ready);
      Files.move(
          Files.writeString(files.resolve("new"), declarations(targets)),
          files.resolve("targets.json"));
      Agent leader = servers.leader();
      Agent survivor = all.get(all.getFirst().equals(leader) ? 1 : 0);
      Eventually.await("an even spread", () -> loads(survivor), evenLoads(3)::equals);
      Eventually.await("all have run", () -> unanswered(survivor), List::isEmpty);
      List<String> results = results(survivor);

      leader.kill();
      Instant killed = Instant.now();
      Eventually.await("two runners", () -> loads(survivor), it -> it.size() == 2);
      Duration detection = Duration.between(killed, Instant.now());
      Duration longest = Duration.ZERO;
      for (int i = 0; i < CHECKS; i++) {
        Duration gap = Duration.between(killed, firstRequest(targets, i, killed));
        longest = gap.compareTo(longest) > 0 ? gap : longest;
      }
      System.out.printf(
          "checks moved after %d ms; the last one ran again after %d ms, at an interval of %d s%n",
          detection.toMillis(), longest.toMillis(), INTERVAL_SECONDS);
      assertEquals(results, results(survivor), "no result has changed, not even for a moment");

      Eventually.await("an even spread", () -> loads(survivor), evenLoads(2)::equals);
      targets.answer("/0", _ -> new Receiver.Reply(500, Map.of(), "broken"));
      List<Mail> mails =
          Eventually.await(
              "a mail about the broken target",
              postfix::mails,
              it -> it.stream().anyMatch(mail -> mail.subject().contains("target0:")));
      mails.forEach(mail ->
          assertFalse(
              Pattern.compile("target[1-9]").matcher(mail.subject() + mail.text()).find(),
              mail::text));
    }
  }

  /** They start as passing: on a busy machine, the first runs take longer than the hold. */
  private static String declarations(Receiver targets) {
    String entry =
        "{'name': 'target%d', 'node': 'host%1$d', 'address': '192.0.2.1', 'check': {'http': '%s', 'interval': '%ds', 'status': 'passing'}}"
            .replace('\'', '"');
    return IntStream.range(0, CHECKS)
        .mapToObj(i -> entry.formatted(i, targets.url("/" + i), INTERVAL_SECONDS))
        .collect(Collectors.joining(",\n", "{\"external_services\": [", "]}"));
  }

  private static Instant firstRequest(Receiver targets, int target, Instant after) {
    return Eventually.await(
            "a request to target " + target,
            () ->
                targets.requests("/" + target).stream()
                    .map(Receiver.Request::time)
                    .filter(after::isBefore)
                    .toList(),
            it -> !it.isEmpty())
        .getFirst();
  }

  private static List<Long> evenLoads(int runners) {
    return LongStream.range(0, runners).mapToObj(i -> (CHECKS + i) / runners).toList();
  }

  /** How many services each runner has. */
  private static List<Long> loads(Agent agent) throws IOException {
    return agent.http().json("/v1/external/services").elements().stream()
        .collect(Collectors.groupingBy(each -> each.get("Runner").text(), Collectors.counting()))
        .values()
        .stream()
        .sorted()
        .toList();
  }

  private static Stream<Json> checks(Agent agent) throws IOException {
    return agent.http().json("/v1/health/state/any").elements().stream()
        .filter(each -> each.get("Node").text().startsWith("host"));
  }

  private static List<Json> unanswered(Agent agent) throws IOException {
    return checks(agent)
        .filter(each -> !each.get("Output").text().contains("200 OK"))
        .limit(3)
        .toList();
  }

  private static List<String> results(Agent agent) throws IOException {
    return checks(agent)
        .map(each -> each.get("Node").text() + " " + each.get("ModifyIndex").text())
        .toList();
  }
}
