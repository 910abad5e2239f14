package io.discovery.localstate.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.DefinitionPermissions;
import io.discovery.localstate.files.DefinitionSet.InEffect;
import io.discovery.localstate.files.DefinitionSet.Output;
import io.discovery.localstate.files.DefinitionSet.PathState;
import io.discovery.localstate.files.DefinitionSet.Report;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The state of services of which one check is invalid. */
class PartialDefinitionsTest {
  private static final String GOOD =
      """
      {"service": {"name": "web", "port": 80, "checks": [
        {"name": "a", "tcp": "localhost:80", "interval": "10s"},
        {"name": "b", "args": ["/bin/true"], "interval": "10s"}]}}
      """;

  private final DefinitionSet set =
      new DefinitionSet(new DefinitionSet.Settings(Duration.ZERO, Set.of()));

  private Output observe(String path, String text, DefinitionPermissions trust) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    SortedMap<String, PathState> pathStates = new TreeMap<>();
    pathStates.put(path, new PathState.Contents(bytes, trust));
    set.step(0, new DefinitionSet.Input.Seen(pathStates));
    return set.step(0, new DefinitionSet.Input.ScanComplete());
  }

  private static Declaration inEffect(Output output, String path) {
    return Objects.requireNonNull(output.inEffect().get(path));
  }

  private static List<CheckDefinition> checks(Output output) {
    return inEffect(output, "web.json").services().getFirst().checks();
  }

  @Test
  void inANewServiceOnlyTheInvalidCheckIsCritical() {
    DefinitionPermissions none =
        DefinitionPermissions.withoutCommands("others may write it", "chmod 644 web.json");
    Output output = observe("web.json", GOOD, none);
    List<CheckDefinition> checks = checks(output);
    assertEquals("tcp", checks.get(0).kind().type());
    assertEquals("refused", checks.get(1).kind().type());
    assertEquals(CheckStatus.CRITICAL, checks.get(1).initialStatus());
    assertTrue(checks.get(1).kind().toString().contains("chmod 644 web.json"));
    assertEquals(Set.of("web.json"), output.quarantined().keySet());
    Output repaired = observe("web.json", GOOD, DefinitionPermissions.FULL);
    assertEquals("script", checks(repaired).get(1).kind().type());
    assertEquals(Set.of(), repaired.quarantined().keySet());
  }

  @Test
  void aServiceKeepsTheLastGoodVersionOfAnInvalidCheck() {
    observe("web.json", GOOD, DefinitionPermissions.FULL);
    Output output = observe("web.json", GOOD.replace("/bin/true", ""), DefinitionPermissions.FULL);
    assertEquals("script", checks(output).get(1).kind().type());
    assertEquals(InEffect.LAST_GOOD, ((Report.Refused) output.reports().getFirst()).inEffect());
  }

  @Test
  void anInvalidCheckInASeparateFileIsCriticalForItsService() {
    String check = "{\"check\": {\"name\": \"c\", \"service_id\": \"web\", \"tcp\": \"h:1\"}}";
    Output output = observe("check.json", check, DefinitionPermissions.FULL);
    CheckDefinition refused = inEffect(output, "check.json").checks().getFirst();
    assertEquals("web", refused.serviceId());
    assertEquals("refused", refused.kind().type());
    assertEquals(InEffect.REST, ((Report.Refused) output.reports().getFirst()).inEffect());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        // An invalid node check would make all services of the node critical.
        "{'check': {'name': 'c', 'tcp': 'h:1'}}",
        // The service is invalid, too.
        "{'service': {'name': 'web', 'port': 'x', 'check': {'tcp': 'h:1'}}}",
        // The check or its service cannot be identified.
        "{'checks': [{'service_id': 'web', 'tcp': 'h:1', 'interval': 5}]}",
        "{'check': {'name': 'c', 'service_id': 1, 'tcp': 'h:1', 'interval': 5}}",
        "{'service': {'name': 'web', 'checks': [{'id': 'c', 'ttl': '5s'}, {'id': 'c', 'ttl':"
            + " '5s'}]}}",
        "{'service': {'name': 'web', 'check': {'tcp': "
      })
  void aFileWithOtherProblemsIsNotInEffect(String text) {
    Output output = observe("web.json", text.replace('\'', '"'), DefinitionPermissions.FULL);
    assertEquals(Set.of(), output.inEffect().keySet());
    assertEquals(InEffect.NONE, ((Report.Refused) output.reports().getFirst()).inEffect());
  }
}
