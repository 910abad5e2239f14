package io.discovery.localstate.parser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.localstate.definition.Declared;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Compares the documentation of definitions with the parser: the tables of keys are generated from
 * the parser's own tables, and the parser must accept all examples. {@code -Dpages=write} updates
 * the tables.
 */
class PagesTest {
  private static final Path DOCS = Path.of("../../../docs");
  private static final Pattern TABLE =
      Pattern.compile("(<!-- keys: ([a-z0-9_]+) -->\n).*?(<!-- end -->)", Pattern.DOTALL);
  private static final Pattern EXAMPLE =
      Pattern.compile("```(json|yaml)\n(.*?)```", Pattern.DOTALL);

  private static List<Path> pages() throws IOException {
    try (Stream<Path> all = Files.walk(DOCS)) {
      return all.filter(PagesTest::isAboutDefinitions).sorted().toList();
    }
  }

  private static boolean isAboutDefinitions(Path page) {
    return page.endsWith("definitions.md") || page.toString().contains("/checks/");
  }

  private static List<DefinitionKey> keys(String table) {
    return switch (table) {
      case "service" -> ServiceKeys.ALL;
      case "check" ->
          Stream.concat(CheckKeys.ALL.stream(), ResultHandlingKeys.ALL.stream()).toList();
      default ->
          CheckKindTable.ALL.stream()
              .filter(kind -> kind.name().equals(table))
              .findFirst()
              .orElseThrow(() -> new AssertionError("there are no keys of " + table))
              .all();
    };
  }

  private static String table(List<DefinitionKey> keys) {
    StringBuilder text = new StringBuilder("| key | default | |\n| --- | --- | --- |\n");
    for (DefinitionKey key : keys) {
      row(text, key.name(), key);
      if (key.form() instanceof ValueForm.Part part) {
        part.keys().forEach(inner -> row(text, key.name() + "." + inner.name(), inner));
      }
    }
    return text.toString();
  }

  private static void row(StringBuilder text, String name, DefinitionKey key) {
    text.append("| `" + name + "` | " + key.defaultValue() + " | " + key.description() + " |\n");
  }

  @Test
  void tablesOfKeysMatchTheParser() throws IOException {
    List<String> documented = new ArrayList<>();
    for (Path page : pages()) {
      String text = Files.readString(page);
      Matcher matcher = TABLE.matcher(text);
      String right =
          matcher.replaceAll(found ->
              Matcher.quoteReplacement(
                  found.group(1) + table(keys(found.group(2))) + found.group(3)));
      Matcher names = TABLE.matcher(text);
      while (names.find()) {
        documented.add(names.group(2));
      }
      if ("write".equals(System.getProperty("pages"))) {
        Path _ = Files.writeString(page, right);
      } else {
        assertEquals(right, text, page + ": run this test with -Dpages=write");
      }
    }
    List<String> all = new ArrayList<>(List.of("service", "check"));
    CheckKindTable.ALL.forEach(kind -> all.add(kind.name()));
    assertEquals(all.stream().sorted().toList(), documented.stream().sorted().toList());
  }

  @TestFactory
  List<DynamicTest> theParserAcceptsAllExamplesWithoutNotices() throws IOException {
    List<DynamicTest> tests = new ArrayList<>();
    for (Path page : pages()) {
      Matcher example = EXAMPLE.matcher(Files.readString(page));
      int examples = 0;
      while (example.find()) {
        String name = page.getFileName() + " " + ++examples + "." + example.group(1);
        byte[] text = example.group(2).getBytes(StandardCharsets.UTF_8);
        tests.add(
            DynamicTest.dynamicTest(
                name,
                () -> {
                  ParseResult<Declared> parsed = DefinitionParser.file(name, text, List.of());
                  if (parsed instanceof ParseResult.Accepted<Declared> accepted) {
                    assertEquals(List.of(), accepted.notices());
                  } else {
                    throw new AssertionError(parsed.toString());
                  }
                }));
      }
      assertTrue(examples > 0, page + " has no example");
    }
    return tests;
  }
}
