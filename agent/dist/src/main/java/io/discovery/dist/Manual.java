package io.discovery.dist;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The pages that are shipped. They keep their paths, so that a path in a message and the links
 * between them are the same as in the project.
 */
final class Manual {
  /**
   * Its place in the distribution; the packages have {@code /usr} before it. It is not below {@code
   * share/doc}, which minimal systems do not install.
   */
  static final Path DIRECTORY = Path.of("share", "discovery", "manual");

  private static final Path LIST = Path.of("agent/dist/src/main/sh/manual.txt");

  /** A link to a relative path, with the text and the path as groups. */
  private static final Pattern LINK = Pattern.compile("\\[([^]\\[]*)]\\(([\\w./-]+)(?:#[^)]*)?\\)");

  private final Path project;

  /** Relative to the project. */
  private final Set<Path> files = new TreeSet<>();

  /** Finds the files of the manual below the root directory of the project. */
  Manual(Path project) throws IOException {
    this.project = project;
    for (String entry : rows()) {
      try (Stream<Path> found = Files.walk(project.resolve(entry))) {
        found.filter(Manual::isShipped).map(project::relativize).forEach(files::add);
      }
    }
  }

  private List<String> rows() throws IOException {
    return Files.readAllLines(project.resolve(LIST)).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .toList();
  }

  /** Leaves out the swap files and backups of editors. */
  private static boolean isShipped(Path file) {
    return Files.isRegularFile(file) && file.getFileName().toString().matches("\\w.*\\w");
  }

  void write(Path directory) throws IOException {
    for (Path file : files) {
      Path copy = directory.resolve(file);
      Files.createDirectories(copy.getParent());
      if (file.toString().endsWith(".md")) {
        Matcher links = LINK.matcher(Files.readString(project.resolve(file)));
        Files.writeString(
            copy, links.replaceAll(link -> Matcher.quoteReplacement(shipped(file, link))));
      } else {
        Files.copy(project.resolve(file), copy);
      }
    }
  }

  /** A link to a file that is not shipped becomes a text that names the file. */
  private String shipped(Path page, MatchResult link) {
    Path target = page.resolveSibling(link.group(2)).normalize();
    if (files.contains(target) || !Files.exists(project.resolve(target))) {
      return link.group();
    }
    String text = link.group(1);
    return text.equals(target.toString())
        ? text + " of the project"
        : text + " (" + target + " of the project)";
  }
}
