package io.discovery.templates;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A datacenter that cannot be read empties no file, even one that may be empty. */
class SilentDatacenterTest extends LoopFixture {
  private final Template query =
      Declarations.template(
          "'path': '/etc/q', 'query': 'near', 'failover': true, 'interval': '0s', 'min_instances':"
              + " 0, 'content': '{{#instances}}{{node}}{{/instances}}'");

  SilentDatacenterTest(@TempDir Path data) throws IOException {
    super(data);
  }

  private void failOver() {
    declare(query);
    respondWithFailover("oslo");
  }

  @Test
  void onlyAnAnswerEmptiesAFile() throws IOException {
    failOver();
    refuse(403, "Permission denied");
    assertStuck("oslo cannot be read");
    assertEquals(Optional.empty(), content(query));
    pass(60);
    instances("dc=oslo");
    assertEquals(Optional.of(""), content(query));
  }

  @Test
  void theLastAnswerOutlastsARestart_andItsTimeIsReported() throws IOException {
    failOver();
    instances("dc=oslo", "o");
    restart();
    failOver();
    refuse(500, "No path");
    assertEquals("", problem());
    assertEquals(Optional.of("o"), content(query));
    assertTrue(loop.states().getFirst().omitted().getFirst().contains("are those of "));
    declare();
    assertTrue(Files.notExists(helper.rendered().resolve(query.id() + ".remote")));
  }

  @Test
  void aDamagedFileCountsAsNoAnswer() throws IOException {
    helper.storeRemoteAnswers(query, "{\"Answers\": [");
    failOver();
    refuse(500, "No path");
    assertStuck("oslo cannot be read");
  }
}
