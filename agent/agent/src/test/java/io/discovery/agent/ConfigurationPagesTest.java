package io.discovery.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.config.ConfigReader;
import io.discovery.config.schema.ConfigException.Kind;
import io.discovery.config.schema.ConfigSchema.Row;
import io.discovery.config.schema.ConfigSchema.Use;
import io.discovery.config.schema.IgnoredKeys;
import io.discovery.document.FileFormat;
import io.discovery.document.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the documentation of the configuration with the code: docs/reference/configuration.md
 * lists every key, and all examples are valid. {@code -Dpages=write} rewrites its tables.
 */
class ConfigurationPagesTest {
  private static final Path PROJECT = Path.of("..", "..");
  private static final Path PAGE = Path.of("docs/reference/configuration.md");
  private static final Pattern CHANGES =
      Pattern.compile("(?<=<!-- changes -->\n).*?(?=<!-- end -->)", Pattern.DOTALL);
  private static final Pattern OTHER_PAGE = Pattern.compile("docs/[\\w/-]+\\.md");
  private static final String DEFAULT = "Default: ";

  /** Fewer words only repeat the name of the key. */
  private static final int MIN_WORDS = 4;

  private static final Pattern KEYS =
      Pattern.compile("(<!-- keys: ([a-z_]+) -->\n).*?(<!-- end -->)", Pattern.DOTALL);
  private static final Pattern EXAMPLE = Pattern.compile("```json\n(.*?)```", Pattern.DOTALL);

  private static String keys(Use use) {
    if (use == Use.NOT_ACTED_ON) {
      return IgnoredKeys.ALL.stream()
          .map(row ->
              "| `%s` | %s | %s |\n"
                  .formatted(
                      String.join("`, `", row.paths()),
                      row.why(),
                      linked(row.remedy().replace("no change is needed", ""))))
          .collect(
              Collectors.joining(
                  "", "| keys | why | what to do, if anything |\n| --- | --- | --- |\n", ""));
    }
    if (use == Use.PROTECTION) {
      return rows(use)
          .map(key -> "| `%s` | %s |\n".formatted(key.name(), linked(key.doc())))
          .collect(Collectors.joining("", "| key | what to do |\n| --- | --- |\n", ""));
    }
    return rows(use)
        .map(key ->
            "| `%s` | %s | %s |\n".formatted(key.name(), fallback(key), linked(meaning(key))))
        .collect(Collectors.joining("", "| key | default | meaning |\n| --- | --- | --- |\n", ""));
  }

  private static Stream<Row> rows(Use use) {
    return Stream.concat(AgentSchema.ALL.rows().stream(), AgentSchema.ALL.nestedRows().stream())
        .filter(key -> key.use() == use)
        .sorted(Comparator.comparing(Row::name));
  }

  private static String meaning(Row key) {
    return key.doc().split(DEFAULT, 2)[0].strip();
  }

  private static String fallback(Row key) {
    String[] parts = key.doc().split(DEFAULT, 2);
    return parts.length == 1 ? "" : parts[1].replaceFirst("\\.$", "");
  }

  /** Descriptions are plain text, because the help and the log print them, too. */
  private static String linked(String text) {
    return OTHER_PAGE
        .matcher(text.replace("*", "\\*"))
        .replaceAll(found -> {
          Path other = Path.of(found.group());
          Path link = PAGE.resolveSibling("").relativize(other);
          return "[%s](%s)".formatted(other.getFileName(), link);
        });
  }

  private static String changes() {
    Map<Boolean, List<String>> followed =
        rows(Use.ACTED_ON)
            .filter(Row::live)
            .map(Row::name)
            .collect(Collectors.partitioningBy(AgentSchema.ALL::isFollowed));
    return """
    | keys | a change takes effect |
    | --- | --- |
    | `%s` | at once, as for a [service or check](definitions.md) |
    | `%s` | after `discovery reload` |
    | `acl.tokens`, except `initial_management` | after `discovery reload` |
    | `server_certnames` | a server accepts added names after `discovery reload`; everything else needs a restart |
    | all others | after `discovery restart -safe` |
    """
        .formatted(
            String.join("`, `", followed.get(true)), String.join("`, `", followed.get(false)));
  }

  @Test
  void theDocumentationListsEveryKey() throws IOException {
    Path page = PROJECT.resolve(PAGE);
    String text = Files.readString(page);
    assertTrue(CHANGES.matcher(text).find(), page + " has no table of changes");
    String expected =
        KEYS.matcher(CHANGES.matcher(text).replaceFirst(Matcher.quoteReplacement(changes())))
            .replaceAll(found ->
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

  @Test
  void everyKeyHasAMeaningBesideItsDefault() {
    assertEquals(
        List.of(),
        rows(Use.ACTED_ON)
            .filter(key -> meaning(key).split(" ", -1).length < MIN_WORDS)
            .map(Row::name)
            .toList(),
        "say in doc(...) what these keys do");
  }

  @Test
  void theDocumentationListsTheBlocksOfHclThatAreEntriesOfAList() throws Exception {
    Set<String> repeatable = new TreeSet<>();
    List<String> names = new ArrayList<>(List.of("service", "services", "check", "checks"));
    AgentSchema.ALL.rows().stream()
        .filter(key -> key.use() == Use.ACTED_ON)
        .map(Row::name)
        .forEach(names::add);
    for (String name : names) {
      byte[] twice = "%1$s { a = 1 }\n%1$s { b = 2 }\n".formatted(name).getBytes(UTF_8);
      Value.Obj read = FileFormat.HCL.readObject("twice.hcl", twice);
      if (read.members().values().stream().anyMatch(each -> each.value() instanceof Value.Arr)) {
        repeatable.add(name);
      }
    }
    String row = "| a repeated block `" + String.join("`, `", repeatable) + "` |";
    String page = "docs/reference/definitions.md";
    assertTrue(Files.readString(PROJECT.resolve(page)).contains(row), page + " lacks " + row);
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
        "docs/reference/configuration.md",
        "docs/operate/cluster.md",
        "docs/operate/tls.md",
        "docs/integrate/watches.md",
        "docs/start/consul.md",
        "docs/operate/backups.md",
        "docs/operate/policies.md",
        "docs/integrate/zone-transfer.md"
      })
  void theExamplesOfTheDocumentationAreValid(String page, @TempDir Path directory)
      throws IOException {
    Matcher example = EXAMPLE.matcher(Files.readString(PROJECT.resolve(page)));
    int examples = 0;
    while (example.find()) {
      Path file = Files.writeString(directory.resolve(++examples + ".json"), example.group(1));
      assertEquals(
          List.of(),
          ConfigReader.inspectFile(AgentSchema.ALL, file, FileFormat.BY_NAME).errors(Kind.INVALID),
          example.group(1));
    }
    assertTrue(examples > 0, page + " has no example");
  }
}
