package io.discovery.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.junit.jupiter.api.Test;

/** What the Markdown files refer to exists. Links to other sites are not followed. */
class MarkdownTest {
  private static final Path README = Path.of("README.md");
  private static final Path INDEX = Path.of("docs/README.md");
  private static final Pattern HTML_ANCHOR = Pattern.compile("<a (?:name|id)=\"([^\"]+)\"");
  private static final Pattern PAGE = Pattern.compile("\\b(docs/[\\w/-]+\\.md)");
  private static final Pattern FORM =
      Pattern.compile("Example\n(?:.*\n)*Keys\nLimits\nWhen it fails");
  private static final Pattern MESSAGE = Pattern.compile("(?m)^\\| `([^`]+)`");

  @Test
  void noLinkIsDead() {
    assertEquals(
        List.of(),
        Project.files(".md").stream()
            .flatMap(page -> dead(page, Project.read(page)).map(link -> page + ": " + link))
            .toList());
  }

  @Test
  void missingFilesAndAnchorsAreFound() {
    String text =
        """
        # The `why`: verb
        # The `why`: verb
        [a](#the-why-verb-1) [b](#the-why-verb-2) ![c](none.png) [d][ref] `[e](code.md)`
        [f](README.md#limits)

        [ref]: README.md#none
        """;
    assertEquals(
        List.of("#the-why-verb-2", "none.png", "README.md#none"), dead(README, text).toList());
  }

  @Test
  void theIndexLinksToEveryPage() {
    List<Path> links = links(Project.read(INDEX)).map(INDEX::resolveSibling).toList();
    assertEquals(
        List.of(),
        Project.files(".md").stream()
            .filter(page -> page.startsWith("docs") && !page.toString().contains("/checks/"))
            .filter(page -> !page.equals(INDEX) && !links.contains(page))
            .toList());
  }

  @Test
  void everyOptionalFeatureHasTheFixedForm() {
    String table = Project.read(INDEX).split("\n## Optional features\n", 2)[1].split("\n## ", 2)[0];
    List<String> pages = table.lines().flatMap(row -> links(row).limit(1)).toList();
    assertFalse(pages.isEmpty());
    assertEquals(
        List.of(),
        pages.stream()
            .filter(page -> !FORM.matcher(sections(INDEX.resolveSibling(page))).matches())
            .toList(),
        "begin with the section Example, and end with Keys, Limits and When it fails");
  }

  /** This includes the pages that only a test with containers reads. */
  @Test
  void everyPageThatASourceOrAnotherPageNamesExists() {
    assertEquals(
        List.of(),
        Stream.of(".java", ".md", ".rb", ".pp", ".py", ".bash")
            .flatMap(suffix -> Project.files(suffix).stream())
            .flatMap(file ->
                PAGE.matcher(Project.read(file))
                    .results()
                    .filter(page -> !Files.exists(Project.ROOT.resolve(page.group(1))))
                    .map(page -> file + ": " + page.group(1)))
            .toList());
  }

  /** ManualTest provokes the messages that have a section of their own. */
  @Test
  void theMessagesInTheTableOfTroubleshootingAreInTheSources() {
    List<String> sources =
        Stream.concat(Project.sources().stream(), Project.files(".rb").stream())
            .filter(file -> file.toString().matches("agent/.*/src/main/.*|puppet-module/lib/.*"))
            .map(file -> Project.read(file).replaceAll("\"\\s*\\+ \"", ""))
            .toList();
    List<String> parts =
        MESSAGE
            .matcher(Project.read(Path.of("docs/operate/troubleshooting.md")))
            .results()
            .flatMap(row -> Stream.of(row.group(1).split(" … ", -1)))
            .toList();
    assertFalse(parts.isEmpty());
    assertEquals(
        List.of(),
        parts.stream().filter(part -> sources.stream().noneMatch(s -> s.contains(part))).toList());
  }

  /** The headings of the second level, one on each line. */
  private static String sections(Path page) {
    return nodes(Project.read(page))
        .filter(node -> node instanceof Heading heading && heading.getLevel() == 2)
        .map(node -> subtree(node).map(MarkdownTest::literal).collect(Collectors.joining()))
        .collect(Collectors.joining("\n"));
  }

  private static Stream<String> dead(Path page, String text) {
    Set<String> own = anchors(text);
    return links(text)
        .filter(link ->
            link.startsWith("#")
                ? !own.contains(link.substring(1))
                : !exists(page, URI.create(link)));
  }

  private static boolean exists(Path page, URI link) {
    if (link.isAbsolute()) {
      return true;
    }
    Path file = Project.ROOT.resolve(page).resolveSibling(link.getPath());
    return Files.exists(file)
        && (link.getFragment() == null || anchors(Project.read(file)).contains(link.getFragment()));
  }

  private static Stream<String> links(String text) {
    return nodes(text)
        .flatMap(node ->
            switch (node) {
              case Link link -> Stream.of(link.getDestination());
              case Image image -> Stream.of(image.getDestination());
              default -> Stream.empty();
            });
  }

  /** A heading's anchor is in lower case, without punctuation, and numbered if it is repeated. */
  private static Set<String> anchors(String text) {
    Set<String> anchors = new HashSet<>();
    for (Node heading : nodes(text).filter(Heading.class::isInstance).toList()) {
      String title = subtree(heading).map(MarkdownTest::literal).collect(Collectors.joining());
      String first =
          title.toLowerCase(Locale.ROOT).replaceAll("(?U)[^\\w -]", "").replace(' ', '-');
      String anchor = first;
      for (int i = 1; !anchors.add(anchor); i++) {
        anchor = first + "-" + i;
      }
    }
    HTML_ANCHOR.matcher(text).results().forEach(found -> anchors.add(found.group(1)));
    return anchors;
  }

  private static String literal(Node node) {
    return switch (node) {
      case Text text -> text.getLiteral();
      case Code code -> code.getLiteral();
      default -> "";
    };
  }

  private static Stream<Node> nodes(String text) {
    return subtree(Parser.builder().build().parse(text));
  }

  private static Stream<Node> subtree(Node node) {
    Stream<Node> children = Stream.iterate(node.getFirstChild(), Objects::nonNull, Node::getNext);
    return Stream.concat(Stream.of(node), children.flatMap(MarkdownTest::subtree));
  }
}
