package io.discovery.config.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.discovery.document.DocumentException;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problems;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** How the declarations of a section decide what sources mean. */
class ConfigValuesTest {
  private final ConfigSection section = new ConfigSection().describe("pool", "The pool.");
  private final ConfigKey<Integer> size =
      section.integer("pool.size", 4, 1, 9).olderForm("pool_size");
  private final ConfigKey<List<String>> hosts = section.texts("pool.hosts");
  private final ConfigKey<String> level =
      section
          .text("level", "info")
          .refuseIf(String::isEmpty, "is empty", "write info")
          .reloaded("The level.");
  private final ConfigKey<Integer> total =
      section.derive(config -> config.get(size) * config.get(hosts).size());
  private final Problems problems = new Problems("a.json");

  private ConfigValues read(String... sources) throws DocumentException {
    ConfigValues values = new ConfigValues(new ConfigSchema(List.of(section)));
    for (String each : sources) {
      values.read(
          JsonDocument.readObject("a.json", each.replace('\'', '"').getBytes(UTF_8)), problems);
    }
    return values;
  }

  @Test
  void laterValuesReplaceEarlierOnesAndListsAreCombined() throws Exception {
    ConfigValues values =
        read("{'pool': {'size': 2, 'hosts': ['a']}}", "{'pool_size': 3, 'Pool': {'hosts': ['b']}}");
    assertEquals(List.of(), values.derive());
    assertEquals(List.of(), problems.all());
    assertEquals(
        List.of(3, List.of("a", "b"), "info", 6),
        List.of(values.get(size), values.get(hosts), values.get(level), values.get(total)));
  }

  @Test
  void theCurrentFormHasPrecedenceWithinASource() throws Exception {
    assertEquals(2, read("{'pool': {'size': 2}, 'pool_size': 3}").get(size));
  }

  @Test
  void eachMistakeIsReportedOnceAtItsSource() throws Exception {
    var _ = read("{'pool': {'sice': 2}, 'level': ''}", "{'pool': 7}", "{}");
    assertEquals(
        List.of(
            "a.json:1:32: level: is empty (\"\"); write info",
            "a.json:1:11: pool.sice: unknown key; did you mean size?",
            "a.json:1:10: pool: is a number, not an object; write an object, with its keys"
                + " between { and }"),
        problems.all().stream().map(each -> each.toString().replace(" (7)", "")).toList());
  }

  @Test
  void onlyKeysThatNoReloadAppliesNeedARestart() throws Exception {
    ConfigValues before = read("{'pool': {'size': 2, 'hosts': []}, 'level': 'a'}");
    assertEquals(
        Set.of(), read("{'pool': {'hosts': [], 'size': 2}, 'level': 'b'}").changedSince(before));
    assertEquals(Set.of("pool"), read("{}").changedSince(before));
  }

  @Test
  void aKeyWithoutADescriptionIsABug() {
    var _ = section.bool("pool_shared", false);
    assertThrows(IllegalArgumentException.class, () -> new ConfigSchema(List.of(section)));
  }
}
