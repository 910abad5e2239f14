package io.discovery.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.config.ConfigReader;
import io.discovery.config.schema.ConfigException.Kind;
import io.discovery.config.schema.ConfigSchema.Row;
import io.discovery.config.schema.ConfigSchema.Use;
import io.discovery.config.schema.IgnoredKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the documentation of the configuration with the code: docs/configuration.md lists every
 * key, and all examples are valid. {@code -Dpages=write} rewrites the list of keys.
 */
class ConfigurationPagesTest {
  private static final Path DOCS = Path.of("..", "..", "docs");
  private static final Pattern KEYS =
      Pattern.compile("(<!-- keys: ([a-z_]+) -->\n).*?(<!-- end -->)", Pattern.DOTALL);
  private static final Pattern EXAMPLE = Pattern.compile("```json\n(.*?)```", Pattern.DOTALL);

  private static String keys(Use use) {
    if (use == Use.NOT_ACTED_ON) {
      return IgnoredKeys.ALL.stream()
          .map(
              row ->
                  "| `%s` | %s | %s |\n"
                      .formatted(
                          String.join("`, `", row.paths()),
                          row.why(),
                          row.remedy().replace("no change is needed", "")))
          .collect(
              Collectors.joining(
                  "", "| keys | why | what to do, if anything |\n| --- | --- | --- |\n", ""));
    }
    return Stream.concat(AgentSchema.ALL.rows().stream(), AgentSchema.ALL.nestedRows().stream())
        .filter(key -> key.use() == use)
        .sorted(Comparator.comparing(Row::name))
        .map(key -> "| `" + key.name() + "` | " + key.doc() + " |\n")
        .collect(Collectors.joining("", "| key | |\n| --- | --- |\n", ""));
  }

  @Test
  void theDocumentationListsEveryKey() throws IOException {
    Path page = DOCS.resolve("configuration.md");
    String text = Files.readString(page);
    String expected =
        KEYS.matcher(text)
            .replaceAll(
                found ->
                    Matcher.quoteReplacement(
                        found.group(1) + keys(use(found.group(2))) + found.group(3)));
    if ("write".equals(System.getProperty("pages"))) {
      Path _ = Files.writeString(page, expected);
    } else {
      assertEquals(expected, text, page + ": run this test with -Dpages=write");
    }
    assertEquals(
        List.of("acted_on", "not_acted_on", "protection"),
        KEYS.matcher(text).results().map(found -> found.group(2)).toList());
  }

  /** A nested object of uniform members, such as acl.tokens, has one row for all of them. */
  @Test
  void everyNestedKeyHasARow() {
    List<String> rows = AgentSchema.ALL.nestedRows().stream().map(Row::name).toList();
    assertEquals(
        List.of(),
        AgentSchema.ALL.paths().stream()
            .filter(path -> path.contains("."))
            .filter(path -> rows.stream().noneMatch(row -> (path + ".").startsWith(row + ".")))
            .toList(),
        "add doc(...) to the declarations of these keys");
  }

  private static Use use(String name) {
    return switch (name) {
      case "acted_on" -> Use.ACTED_ON;
      case "not_acted_on" -> Use.NOT_ACTED_ON;
      default -> Use.PROTECTION;
    };
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "configuration",
        "cluster",
        "tls",
        "watches",
        "consul",
        "backups",
        "policies",
        "zone-transfer"
      })
  void theExamplesOfTheDocumentationAreValid(String page, @TempDir Path directory)
      throws IOException {
    Matcher example = EXAMPLE.matcher(Files.readString(DOCS.resolve(page + ".md")));
    int examples = 0;
    while (example.find()) {
      Path file = Files.writeString(directory.resolve(++examples + ".json"), example.group(1));
      assertEquals(
          List.of(),
          ConfigReader.inspectFile(AgentSchema.ALL, file).errors(Kind.INVALID),
          example.group(1));
    }
    assertTrue(examples > 0, page + " has no example");
  }
}
