package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/**
 * After kill -9 at any moment, all acknowledged writes are present and indexes do not go back.
 * {@code -Dcrash.kills=40} kills more often.
 */
class CrashTest {
  private static final int CRASHES = Integer.getInteger("crash.kills", 4);
  private static final int WRITERS = 4;

  private final Agent agent = Agent.server("crash");
  private final AtomicInteger next = new AtomicInteger();
  private final AtomicLong highestIndex = new AtomicLong();
  private final List<Integer> acknowledged = Collections.synchronizedList(new ArrayList<>());

  @Test
  void acknowledgedWritesSurviveAndIndexesNeverGoBack() throws Exception {
    try (agent) {
      agent.drop(
          "stable.json",
          """
          {"service": {"name": "stable", "port": 1, "check": {"id": "heartbeat", "ttl": "3600s"}}}
          """);
      Eventually.awaitTrue(
          "the check is registered",
          () -> agent.http().put("/v1/agent/check/pass/heartbeat", "").status() == 200);
      Eventually.awaitTrue("passing", () -> passing("stable") == 1);
      for (int crash = 0; crash < CRASHES; crash++) {
        writeUntilKilledAfter(10 + 200 * crash / CRASHES);
        agent.start().ready();
        assertNothingIsLost();
        assertEquals(1, passing("stable"), "the state of the check continues");
      }
    }
  }

  private void writeUntilKilledAfter(int writes) throws Exception {
    int target = acknowledged.size() + writes;
    List<Thread> writers = new ArrayList<>();
    for (int i = 0; i < WRITERS; i++) {
      writers.add(Thread.ofVirtual().start(this::write));
    }
    Eventually.awaitTrue("enough is written", () -> acknowledged.size() >= target);
    agent.kill();
    for (Thread writer : writers) {
      writer.join();
    }
  }

  /** Writes until the agent is killed; every fourth write is a service, the others are keys. */
  private void write() {
    try {
      while (true) {
        int i = next.getAndIncrement();
        Http.Reply reply =
            i % 4 == 0
                ? agent
                    .http()
                    .put(
                        "/v1/agent/service/register",
                        "{\"Name\": \"s%d\", \"Port\": 1}".formatted(i))
                : agent.http().put("/v1/kv/crash/" + i, "value " + i);
        if (reply.status() == 200) {
          acknowledged.add(i);
        }
        if (i % 4 != 0) {
          long index = agent.http().get("/v1/kv/crash/" + i).index();
          highestIndex.accumulateAndGet(index, Math::max);
        }
      }
    } catch (IOException e) {
      // the agent was killed; a write without an answer was not acknowledged
    }
  }

  private void assertNothingIsLost() throws IOException {
    Http.Reply keys = agent.http().get("/v1/kv/crash/?keys").requireSuccess();
    assertTrue(keys.index() >= highestIndex.get(), keys.index() + " after " + highestIndex.get());
    List<String> there = keys.json().elements().stream().map(Json::text).toList();
    Eventually.awaitEqual(
        List.of(), () -> lost(there, agent.http().json("/v1/agent/services").names()));
    Eventually.awaitEqual(
        List.of(), () -> lost(there, agent.http().json("/v1/catalog/services").names()));
  }

  private List<Integer> lost(List<String> keys, List<String> services) {
    return List.copyOf(acknowledged).stream()
        .filter(i -> i % 4 == 0 ? !services.contains("s" + i) : !keys.contains("crash/" + i))
        .toList();
  }

  private int passing(String service) throws IOException {
    String path = "/v1/health/service/" + service + "?passing";
    return agent.http().json(path).elements().size();
  }
}
