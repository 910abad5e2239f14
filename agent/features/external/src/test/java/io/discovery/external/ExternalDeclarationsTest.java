package io.discovery.external;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.discovery.config.keys.CoreKeys;
import io.discovery.config.schema.FollowedFiles;
import io.discovery.document.DocumentException;
import io.discovery.document.Fields;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problems;
import io.discovery.localstate.files.DefinitionSet;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Declarations that are wrong as a whole or together, as {@code discovery validate} finds them. */
class ExternalDeclarationsTest {
  private static final String TCP = "'tcp': 'db1:1', 'interval': '1s'";

  private static String problems(String... entries) {
    String json = "{'external_services': [{" + String.join("}, {", entries) + "}]}";
    byte[] bytes = json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    FollowedFiles files = new FollowedFiles(CoreKeys.with(List.of(ExternalKeys.SECTION)));
    DefinitionSet.PathState state =
        files
            .observe(
                0, new TreeMap<>(Map.of("a.json", new DefinitionSet.PathState.Contents(bytes))))
            .get("a.json");
    return assertInstanceOf(DefinitionSet.PathState.Contents.class, state)
        .otherProblems()
        .toString();
  }

  private static void assertRefused(String reason, String... entries) {
    assertContains(problems(entries), reason);
  }

  @Test
  void theIdsOfServicesAndChecksAreUniqueOnANode_whateverItsCase() {
    String entry = "'node': '%s', 'name': '%s', 'check': {'id': 'c', " + TCP + "}";
    String db = entry.formatted("db1", "db");
    assertEquals("[]", problems(db, entry.formatted("db2", "db")));
    assertRefused("has the same node and id as", db, entry.formatted("DB1", "db"));
    assertRefused("same node and check id", db, entry.formatted("DB1", "other"));
  }

  @Test
  void aServiceHasAtMost32Checks() {
    String entry = "'node': 'db1', 'name': 'db', 'checks': %s";
    assertEquals("[]", problems(entry.formatted(Collections.nCopies(32, "{" + TCP + "}"))));
    assertRefused("more than 32", entry.formatted(Collections.nCopies(33, "{" + TCP + "}")));
  }

  @Test
  void keysThatNeedAnAgentAreRefused() {
    String entry = "'node': 'db1', 'name': 'db', ";
    assertRefused("need an agent", entry + "'enable_tag_override': true");
    assertRefused(
        "an external service is never deregistered",
        entry + "'check': {'deregister_critical_service_after': '1h', " + TCP + "}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"*", "192.0.2.0/33", "http://db1", "db1:80", ""})
  void aTargetMustBeANetworkOrAHostName(String target) throws DocumentException {
    byte[] json = ("{\"t\": [\"DB1.lan\", \"" + target + "\"]}").getBytes(StandardCharsets.UTF_8);
    Problems problems = new Problems("a.json");
    Fields fields = Fields.of(JsonDocument.readObject("a.json", json), problems);
    assertEquals(List.of("db1.lan"), AllowedTargets.read(fields, "t"));
    assertEquals(1, problems.all().size());
  }
}
