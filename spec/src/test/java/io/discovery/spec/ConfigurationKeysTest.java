package io.discovery.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Compares the data types of the module with the keys that the agent declares. */
class ConfigurationKeysTest {
  /** Reads the ignored keys from the page that is generated from the table of the agent. */
  @Test
  void theModuleListsTheKeysThatTheAgentIgnores() {
    String page =
        SpecPaths.read(SpecPaths.MODULE.resolveSibling("docs/reference/configuration.md"));
    int from = page.indexOf("<!-- keys: not_acted_on -->");
    List<String> keys =
        Pattern.compile("`([a-z0-9_]+)`")
            .matcher(page.substring(from, page.indexOf("<!-- end -->", from)))
            .results()
            .map(found -> found.group(1))
            .sorted()
            .toList();
    assertTrue(keys.contains("telemetry"), keys::toString);
    assertEquals(
        true,
        Puppet.any()
            .evaluate(
                List.of("Discovery::Ignored_key == Enum['" + String.join("', '", keys) + "']"))
            .getFirst());
  }

  @Test
  void theTypeOfTheConfigurationHasTheKeysOfTheAgent() {
    // The tables of this page are generated from the agent's declarations of its keys.
    String page =
        SpecPaths.read(SpecPaths.MODULE.resolveSibling("docs/reference/configuration.md"));
    TreeSet<String> known = new TreeSet<>();
    Matcher tables = Pattern.compile("(?s)<!-- keys: .*?<!-- end -->").matcher(page);
    while (tables.find()) {
      Matcher firstColumn = Pattern.compile("(?m)^\\| `(.*?)` \\|").matcher(tables.group());
      while (firstColumn.find()) {
        known.addAll(List.of(firstColumn.group(1).split("`, `", -1)));
      }
    }
    known.removeIf(key -> key.contains("."));
    TreeSet<String> typed = new TreeSet<>();
    Matcher keys =
        Pattern.compile("Optional\\['([a-z0-9_]+)'\\]")
            .matcher(SpecPaths.read(SpecPaths.MODULE.resolve("types/agent_config.pp")));
    while (keys.find()) {
      typed.add(keys.group(1));
    }
    assertTrue(known.contains("watches") && known.contains("data_dir"), known.toString());
    assertEquals(known, typed);
  }
}
