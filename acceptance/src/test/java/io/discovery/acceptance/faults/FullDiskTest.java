package io.discovery.acceptance.faults;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Http;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** Requests that an agent cannot store because its disk is full. */
class FullDiskTest {
  private static final String KEY = "pUqJrVyVRj5jsiYEkM/tFQYfWyJIv4s3XkvDwy7Cu5s=";
  private static final String ANOTHER = "kZyFABeAmc64UMTrm9XuKA==";

  @Test
  void requestsOnAFullDiskFailWithARemedy_andNothingIsLostOnceThereIsSpace() throws IOException {
    Assumptions.assumeTrue(Namespaces.ALLOWED, "a small disk is mounted by root");
    Path directory = Distribution.directory("full-disk");
    try (SmallDisk disk = new SmallDisk(directory.resolve("data"));
        Agent agent = Agent.server(directory, "-encrypt=" + KEY).ready()) {
      disk.fill();
      refused(agent, "service/register", "{\"Name\": \"web\", \"Port\": 80}");
      refused(agent, "check/register", "{\"Name\": \"ttl\", \"TTL\": \"1h\"}");
      refused(agent, "service/maintenance/web?enable=true", "");
      refused(agent, "service/weight/web?enable=true&weight=0", "");
      refused(agent, "maintenance?enable=true", "");
      refused(agent, "maintenance?enable=false", "");
      refused(agent.command("services", "register", "-name=db"));
      refused(agent.command("services", "deregister", "-id=db"));
      refused(agent.command("maint", "-enable", "-service=web"));
      refused(agent.command("drain", "-service=web"));
      refused(agent.command("keyring", "-install=" + ANOTHER));

      disk.free();
      agent.http().put("/v1/agent/service/register", "{\"Name\": \"next\"}").requireSuccess();
      agent.kill();
      agent.start().ready();
      assertContains(agent.http().text("/v1/agent/services"), "\"web\"", "\"next\"");
    }
  }

  private static void refused(Agent agent, String target, String body) throws IOException {
    Http.Reply reply = agent.http().put("/v1/agent/" + target, body);
    assertEquals(507, reply.status(), target + ": " + reply.body());
    assertContains(reply.body(), "free some space");
  }

  private static void refused(Command command) {
    Command.Finished finished = command.run();
    assertEquals(1, finished.status(), finished.output());
    assertTrue(finished.err().contains("free some space"), finished.output());
  }
}
