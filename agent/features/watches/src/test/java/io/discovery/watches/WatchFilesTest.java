package io.discovery.watches;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.config.schema.ConfigSchema;
import io.discovery.config.schema.FollowedFiles;
import io.discovery.document.Position;
import io.discovery.document.Problem;
import io.discovery.document.secret.CommandLine;
import io.discovery.localstate.definition.DefinitionPermissions;
import io.discovery.localstate.files.DefinitionSet.InEffect;
import io.discovery.localstate.files.DefinitionSet.PathState;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WatchFilesTest {
  private static final long MINUTE = Duration.ofMinutes(1).toNanos();

  private final FollowedFiles files =
      new FollowedFiles(new ConfigSchema(List.of(WatchKeys.SECTION)));

  /** Reads a changed file and returns the problems of its watches. */
  private List<Problem> observe(String path, PathState pathState) {
    PathState evaluated = files.observe(0, new TreeMap<>(Map.of(path, pathState))).get(path);
    return evaluated instanceof PathState.Contents contents ? contents.otherProblems() : List.of();
  }

  private List<Problem> write(String path, String text) {
    return observe(path, new PathState.Contents(text.getBytes(StandardCharsets.UTF_8)));
  }

  private List<Problem> watch(String path, String... watches) {
    return write(path, "{\"watches\": [" + String.join(", ", watches) + "]}");
  }

  private static String key(String key) {
    return "{\"type\": \"key\", \"key\": \"" + key + "\", \"args\": [\"x\"]}";
  }

  /** The keys that are watched. */
  private String watched() {
    return String.join(
        " ",
        files.inEffect().get(WatchKeys.WATCHES).stream()
            .map(each -> each.view().target().replaceAll("/v1/kv/|\\?", ""))
            .sorted()
            .toList());
  }

  @Test
  void watchesOfConsulsConfigurationAreRead() {
    assertEquals(
        List.of(),
        write(
            "agent.json",
            """
            {"datacenter": "home", "watches": [
              {"type": "key", "key": "a", "handler": "cat > x", "token": ""},
              {"type": "service", "service": "web", "tag": "b", "passingonly": true,
               "args": ["/bin/x"], "timeout": "5s", "scope": "cluster"},
              {"type": "checks", "handler_type": "http", "http_handler_config":
                {"path": "http://my_chat:8080?a=b|c", "method": "PUT", "header": {"X": ["y"]}}}]}
            """));
    List<Watch> watches = List.copyOf(files.inEffect().get(WatchKeys.WATCHES));
    assertEquals(
        new Watch.Handler.Script(
            CommandLine.of("/bin/sh", "-c", "cat > x"), Duration.ofSeconds(30)),
        watches.get(0).handler());
    assertEquals("/v1/health/service/web?passing=1&tag=b", watches.get(1).view().target());
    assertEquals(Watch.Scope.CLUSTER, watches.get(1).scope());
    assertEquals(Duration.ofSeconds(10), watches.get(2).handler().timeout());
  }

  @ParameterizedTest
  @ValueSource(strings = {"watches", "Watches", "WATCHES", "wat_ches", "w\\u0061tches"})
  void theKeyIsFoundInEverySpelling(String name) {
    write("a.json", "{\"" + name + "\": [" + key("a") + "]}");
    assertEquals("a", watched());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'\"type\": \"key\", \"args\": [\"x\"]' | watches[0]: a watch of type \"key\" needs the"
            + " parameter \"key\";",
        "'\"type\": \"nodes\"' | watches[0]: needs exactly one of \"args\" and \"handler\"; write"
            + " \"args\":",
        "'\"type\": \"nodes\", \"args\": [\"x\"], \"scope\": \"all\"' | watches[0].scope: is"
            + " neither",
        "'\"type\": \"nodes\", \"args\": [\"x\"], \"argz\": 1' | watches[0].argz: unknown key; did"
            + " you mean args?",
        "'\"type\": \"nodes\", \"handler_type\": \"http\"' | watches[0].handler_type: needs http_",
        "'\"type\": \"nodes\", \"args\": [\"x\"], \"timeout\": \"2h\"' | watches[0].timeout: must"
            + " be more than 0 and at most 1h",
        "'\"type\": \"nodes\", \"handler_type\": \"http\", \"http_handler_config\": {\"path\":"
            + " \"http://a\", \"header\": {\"X\": [\"a\\n"
            + "Y: b\"]}}' | header: is not an HTTP header",
        "'\"type\": \"nodes\", \"handler_type\": \"http\", \"http_handler_config\": {\"path\":"
            + " \"http://a b\"}' | path: is not a valid URL: the host contains a character that is"
            + " not allowed in host names"
      })
  void anInvalidWatchIsRefused(String watch, String why) {
    assertContains(watch("a.json", "{" + watch + "}").toString(), why);
    assertEquals("", watched());
  }

  @Test
  void aRefusedWatchKeepsItsLastValidVersionAndAffectsNoOther() {
    watch("one.json", key("a"));
    watch("two.json", key("b"), key("c"));
    assertEquals(1, watch("one.json", "{\"type\": \"kay\", \"args\": [\"x\"]}").size());
    assertEquals(InEffect.LAST_GOOD, files.kept("one.json"));
    assertEquals(1, watch("two.json", key("d"), "{\"type\": \"key\", \"args\": [\"x\"]}").size());
    watch("three.json", key("e"));
    assertEquals("a c d e", watched());
    assertEquals(List.of(), watch("one.json", key("f")));
    assertEquals(List.of(), watch("two.json"));
    assertEquals("e f", watched());
  }

  @Test
  void theValidWatchesOfANewFileTakeEffect() {
    Problem refused = watch("a.json", key("a"), "{\"type\": \"key\"}").getFirst();
    assertEquals("a", watched());
    assertEquals(InEffect.REST, files.kept("a.json"));
    assertNotNull(files.followerOf(refused));
    assertNull(files.followerOf(new Problem("a.json", Position.START, "service", "", "", "")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{", "{\"watches\": 1}", "{\"watches\": [1]}"})
  void aBrokenFileKeepsItsWatches(String text) {
    watch("a.json", key("a"));
    write("a.json", text);
    assertEquals("a", watched());
    assertEquals(InEffect.LAST_GOOD, files.kept("a.json"));
    write("a.json", "{}");
    assertEquals("", watched());
  }

  @Test
  void aCommandInAFileThatOtherUsersMayWriteIsRefused() {
    PathState file =
        new PathState.Contents(
            ("{\"watches\": [" + key("a") + "]}").getBytes(StandardCharsets.UTF_8),
            DefinitionPermissions.withoutCommands("others may write it", "chmod go-w a.json"));
    assertEquals(
        "[a.json:1:50: watches[0].args: others may write it ([…]); chmod go-w a.json]",
        observe("a.json", file).toString());
    assertEquals("", watched());
  }

  @Test
  void aWatchThatAPuppetRunMovesToAnotherFileStaysInEffect() {
    watch("a.json", key("a"));
    watch("b.json", key("b"));
    files.puppetRun(0, true);
    observe("a.json", new PathState.Gone());
    observe("b.json", new PathState.Gone());
    assertEquals("a b", watched());
    watch("c.json", key("a"));
    assertTrue(files.keepsForRun());
    files.puppetRun(MINUTE, false);
    assertEquals("a", watched());
    assertFalse(files.keepsForRun());
  }

  @Test
  void aPuppetRunThatHangsKeepsRemovedWatchesForALimitedTime() {
    watch("a.json", key("a"));
    files.puppetRun(0, true);
    observe("a.json", new PathState.Gone());
    files.puppetRun(4 * MINUTE, true);
    assertEquals("a", watched());
    files.puppetRun(6 * MINUTE, true);
    assertEquals("", watched());
  }
}
