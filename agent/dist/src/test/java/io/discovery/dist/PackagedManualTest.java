package io.discovery.dist;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.parser.Parser;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The manual in the Debian package, from which the rpm takes its files. Headings are not changed on
 * the way, so MarkdownTest covers the anchors.
 */
@Tag("tools")
class PackagedManualTest {
  private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();
  private static final Pattern PAGE = Pattern.compile("\\bdocs/[\\w/-]+\\.md");

  /** Prints the files whose texts can reach a user. */
  private static final String LIST_SOURCES =
      """
      cd "$0"
      find agent -name target -prune -o -type f -path '*/src/main/*' -print
      find puppet-module hiera-backend facter-plugin -name spec -prune -o -type f -print
      """;

  @TempDir private static Path dir;
  private static Path root;
  private static Path manual;

  @BeforeAll
  static void install() throws Exception {
    Path distribution = dir.resolve("distribution");
    new Manual(PROJECT).write(distribution.resolve(Manual.DIRECTORY));
    String script =
        """
        install -D /bin/sh "$0/runtime/bin/java"
        install -D /bin/sh "$0/bin/discovery"
        install -D /dev/null "$0/share/man/man1/discovery.1"
        mkdir "$0/share/zsh"
        dpkg-deb --extract "$(src/main/deb/build "$0" 1 "$1")" "$1/root"
        """;
    Command.run("sh", "-ec", script, distribution.toString(), dir.toString()).text();
    root = dir.resolve("root");
    manual = root.resolve("usr/share/discovery/manual");
  }

  @Test
  void everyPageThatAMessageNamesIsInstalled() throws Exception {
    Set<String> pages = new TreeSet<>();
    String sources = Command.run("sh", "-ec", LIST_SOURCES, PROJECT.toString()).text();
    for (String source : sources.lines().toList()) {
      String text = Files.readString(PROJECT.resolve(source), StandardCharsets.ISO_8859_1);
      PAGE.matcher(text.replaceAll("\"\\s*\\+ \"", ""))
          .results()
          .forEach(page -> pages.add(page.group()));
    }
    assertTrue(pages.contains("docs/operate/tls.md"), pages::toString);
    pages.removeIf(page -> Files.isRegularFile(manual.resolve(page)));
    assertEquals(Set.of(), pages);
  }

  @Test
  void everyLinkLeadsToAFileOfTheManual() throws IOException {
    Set<Path> targets = new TreeSet<>();
    try (Stream<Path> files = Files.walk(manual)) {
      for (Path page : files.filter(file -> file.toString().endsWith(".md")).toList()) {
        links(page).stream()
            .filter(link -> !link.isAbsolute() && !link.getPath().isEmpty())
            .forEach(link -> targets.add(page.resolveSibling(link.getPath()).normalize()));
      }
    }
    assertTrue(targets.contains(manual.resolve("docs/operate/web.png")), targets::toString);
    targets.removeIf(file -> file.startsWith(manual) && Files.isRegularFile(file));
    assertEquals(Set.of(), targets);
  }

  @Test
  void aLinkToAFileThatIsNotShippedBecomesItsName() throws IOException {
    String index = Files.readString(manual.resolve("docs/README.md"));
    assertContains(index, " architecture (ARCHITECTURE.md of the project)");
  }

  @Test
  void theUsualDirectoryOfDocumentationLeadsToIt() throws IOException {
    assertEquals(manual.toRealPath(), root.resolve("usr/share/doc/discovery/manual").toRealPath());
  }

  private static List<URI> links(Path page) throws IOException {
    List<URI> links = new ArrayList<>();
    Parser.builder()
        .build()
        .parse(Files.readString(page))
        .accept(
            new AbstractVisitor() {
              @Override
              public void visit(Link link) {
                links.add(URI.create(link.getDestination()));
              }

              @Override
              public void visit(Image image) {
                links.add(URI.create(image.getDestination()));
              }
            });
    return links;
  }
}
