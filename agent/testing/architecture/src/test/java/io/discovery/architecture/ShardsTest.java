package io.discovery.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each test is in a shard, or is a soak or measurement of {@code ./test long}. */
class ShardsTest {
  private static final String PART = "-Dpart=";
  private static final List<TestMethod> TESTS = TestMethod.all();
  private static final List<Row> ROWS = table("shards.txt").map(Row::of).toList();
  private static final List<String> LONG = table("long.txt").map(List::getFirst).toList();

  /** A row of shards.txt, which explains the columns. */
  private record Row(String module, String tags, String classes, List<String> options) {
    static Row of(List<String> words) {
      return new Row(words.get(1), words.get(2), words.get(3), words.subList(4, words.size()));
    }

    boolean runs(TestMethod test) {
      return test.file().startsWith(module.equals("maven") ? "agent/" : module + "/")
          && !test.tags().contains("long")
          && split(tags, "\\|").anyMatch(term -> matches(term, test.tags()))
          && test.file().endsWith("Test.java")
          && switch (classes) {
            case "all" -> true;
            case "others" -> ROWS.stream().flatMap(Row::names).noneMatch(test::hasName);
            default -> names().anyMatch(test::hasName);
          };
    }

    Stream<String> names() {
      return split(classes, ",").filter(name -> name.endsWith("Test"));
    }

    Stream<String> parts() {
      return options.stream().filter(option -> option.startsWith(PART));
    }

    private static boolean matches(String term, Set<String> present) {
      return split(term, "&")
          .allMatch(tag -> tag.startsWith("!") != present.contains(tag.replace("!", "")));
    }
  }

  @Test
  void everyTestIsRun() {
    assertEquals(
        List.of(),
        TESTS.stream().filter(test -> !isRun(test)).toList(),
        "the name of a class must end with Test. A test with the tag long needs a line in long.txt,"
            + " any other a row of shards.txt that selects it");
  }

  @Test
  void aForgottenTestIsFound() {
    String file = "agent/api/src/test/java/NewTest.java";
    assertTrue(isRun(new TestMethod(file, "a", Set.of())));
    assertTrue(isRun(new TestMethod(file, "a", Set.of("release"))));
    assertFalse(isRun(new TestMethod(file, "a", Set.of("long"))));
    assertFalse(isRun(new TestMethod(file, "a", Set.of("extended"))));
    assertFalse(isRun(new TestMethod(file.replace("NewTest", "NewCases"), "a", Set.of())));
  }

  /** Otherwise only the next release would notice a renamed class. */
  @Test
  void everyNameSelectsATest() {
    for (Row row : ROWS) {
      for (String name : row.names().toList()) {
        assertTrue(
            TESTS.stream().anyMatch(test -> test.hasName(name) && row.runs(test)),
            "shards.txt selects no test of " + name);
      }
    }
    for (String name : LONG) {
      assertTrue(
          TESTS.stream().anyMatch(test -> test.hasName(name)),
          "long.txt has " + name + ", which is no test");
    }
  }

  @Test
  void noPartOfAClassIsMissing() {
    for (Row row : ROWS) {
      List<String> parts =
          ROWS.stream()
              .filter(each -> each.classes().equals(row.classes()))
              .flatMap(Row::parts)
              .toList();
      assertEquals(
          IntStream.rangeClosed(1, parts.size())
              .mapToObj(at -> PART + at + "/" + parts.size())
              .toList(),
          parts,
          row.classes());
    }
  }

  @Test
  void theRowOfMavenHasTheTagsOfThePom() {
    Row maven = ROWS.stream().filter(row -> row.module().equals("maven")).findAny().orElseThrow();
    String property =
        "<test.excluded.tags>" + maven.tags().replace("!", "").replace('&', ',') + ",long<";
    assertTrue(Project.read(Path.of("pom.xml")).contains(property), "pom.xml lacks " + property);
  }

  private static boolean isRun(TestMethod test) {
    return test.tags().contains("long")
        ? LONG.stream().anyMatch(test::hasName)
        : ROWS.stream().anyMatch(row -> row.runs(test));
  }

  private static Stream<List<String>> table(String name) {
    return Project.read(Path.of("acceptance/src/main/sh", name))
        .lines()
        .filter(line -> line.matches("[A-Za-z].*"))
        .map(line -> split(line, " +").toList());
  }

  private static Stream<String> split(String text, String separator) {
    return Stream.of(text.split(separator, -1));
  }
}
