package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a transaction accepts, the verbs read, export, delete and import. */
class OddKeysTest {
  private static final List<String> KEYS = List.of("a//b", "a/../b", "k".repeat(20_000));

  @Test
  void aKeyThatNoUrlCanNameIsNotOutOfReach() throws IOException {
    try (Agent agent = Agent.server("odd-keys").ready()) {
      for (String key : KEYS) {
        String set =
            "[{'KV': {'Verb': 'set', 'Key': '%s', 'Value': 'aGk=', 'Flags': 7}}]".formatted(key);
        agent.http().put("/v1/txn", set.replace('\'', '"')).requireSuccess();
      }
      String exported = agent.command("kv", "export").text();
      for (String key : KEYS) {
        assertEquals("hi", agent.command("kv", "get", key).text().strip());
        agent.command("kv", "delete", key).check();
      }
      assertEquals(1, agent.command("kv", "get", KEYS.getFirst()).run().status());
      assertEquals(404, agent.http().get("/v1/kv/?recurse").status());
      agent.command("kv", "import", exported).check();
      assertEquals(exported, agent.command("kv", "export").text());
    }
  }
}
