package io.discovery.acceptance.rolling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import io.discovery.acceptance.Servers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * 200 instances with a budget of a tenth ask for their turns at once. Prints how long a freed slot
 * stays unused: from the request that ends a restart until the next machine knows of its grant.
 */
@Tag("release")
class ManyTurnsTest {
  private static final int AGENTS = 4;
  private static final int INSTANCES = 200;
  private static final int BUDGET = 20;

  private final BlockingQueue<Granted> granted = new LinkedBlockingQueue<>();

  private record Granted(Agent agent, String path, long at) {}

  @Test
  void eachFreedSlotGoesToExactlyOneWaitingInstance() throws Exception {
    try (Servers servers = new Servers("many-turns", 1, 1);
        ExecutorService commands = Executors.newVirtualThreadPerTaskExecutor()) {
      Agent server = servers.start().ready();
      List<Agent> agents =
          IntStream.range(0, AGENTS).mapToObj(i -> servers.client("m" + i)).toList();
      for (int i = 0; i < INSTANCES; i++) {
        String service =
            "{\"ID\": \"w%d\", \"Name\": \"web\", \"Meta\": {\"max_unavailable\": \"10%%\"}}"
                .formatted(i);
        Agent agent = i < AGENTS ? agents.get(i).ready() : agents.get(i % AGENTS);
        agent.http().put("/v1/agent/service/register", service).requireSuccess();
      }
      awaitSummary(
          server, "/v1/health/service/web?passing", it -> it.elements().size() == INSTANCES);
      for (int i = 0; i < INSTANCES; i++) {
        Agent agent = agents.get(i % AGENTS);
        String begin = "/v1/agent/rolling/begin?grace=0s&timeout=1h&service=w" + i;
        String id = agent.http().put(begin, "").requireSuccess().json().get("ID").text();
        var _ = commands.submit(() -> await(agent, "/v1/agent/rolling/turn/" + id));
      }
      Deque<Granted> running = new ArrayDeque<>();
      while (running.size() < BUDGET) {
        running.add(next());
      }
      awaitSummary(server, "/v1/rolling/status", it -> summary(it).endsWith("180 pending"));
      List<Long> millis = new ArrayList<>();
      for (int done = 0; done < INSTANCES; done++) {
        Json rollout = server.http().get("/v1/rolling/status").json().get("Rollouts").get(0);
        assertTrue(rollout.get("Unavailable").number() <= BUDGET, rollout::toString);
        assertEquals(List.of(), List.copyOf(granted));
        long freed = System.nanoTime();
        Granted oldest = running.removeFirst();
        oldest.agent().http().put(oldest.path() + "?step=succeed", "").requireSuccess();
        if (done < INSTANCES - BUDGET) {
          running.add(next());
          millis.add(TimeUnit.NANOSECONDS.toMillis(running.getLast().at() - freed));
        }
      }
      awaitSummary(server, "/v1/rolling/status", it -> summary(it).equals("200 of 200 restarted"));
      Collections.sort(millis);
      System.out.printf(
          "a freed slot is taken after %d ms (median), %d ms (90th percentile), %d ms at most%n",
          millis.get(millis.size() / 2), millis.get(millis.size() * 9 / 10), millis.getLast());
    }
  }

  private Granted next() throws InterruptedException {
    return Objects.requireNonNull(granted.poll(2, TimeUnit.MINUTES), "a turn is granted");
  }

  /** Does what the command does until it begins the restart. */
  private boolean await(Agent agent, String path) throws IOException {
    Http http = new Http(agent.httpPort(), Duration.ofMinutes(1));
    String phase = "waiting";
    long at = 0;
    while (!phase.equals("ready")) {
      String before = phase;
      phase = http.put(path + "?step=await&phase=" + phase, "").json().get("Phase").text();
      at = before.equals("waiting") ? System.nanoTime() : at;
    }
    http.put(path + "?step=start", "").requireSuccess();
    return granted.add(new Granted(agent, path, at));
  }

  private static String summary(Json status) {
    return status.get("Rollouts").get(0).get("Summary").text();
  }

  private static void awaitSummary(Agent server, String path, Predicate<Json> wanted) {
    Eventually.await(path, () -> server.http().get(path).json(), wanted);
  }
}
