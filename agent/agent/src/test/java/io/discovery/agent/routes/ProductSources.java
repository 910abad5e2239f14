package io.discovery.agent.routes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files below {@code src/main} of the agent's modules. */
final class ProductSources {
  private static final String JAVA = "/src/main/java/";
  private final List<Path> files = new ArrayList<>();

  ProductSources() throws IOException {
    collect(Path.of(".."));
  }

  /** Does not enter {@code target}, which a running build changes. */
  private void collect(Path module) throws IOException {
    Path main = module.resolve("src/main");
    if (Files.isDirectory(main)) {
      try (Stream<Path> all = Files.walk(main)) {
        all.sorted().forEach(files::add);
      }
      return;
    }
    try (Stream<Path> children = Files.list(module)) {
      for (Path child : children.filter(Files::isDirectory).sorted().toList()) {
        if (!child.endsWith("target")) {
          collect(child);
        }
      }
    }
  }

  List<Path> descriptions() {
    return files.stream()
        .filter(file -> file.toString().matches(".*/openapi/\\w+\\.yaml"))
        .toList();
  }

  /** The record {@code Outer.Inner}; the end of its package goes first if that is ambiguous. */
  Class<?> record(String name) {
    String outer = name.replaceFirst("([A-Z]\\w*).*", "$1");
    String path = file(outer).toString();
    String binary =
        path.substring(path.indexOf(JAVA) + JAVA.length(), path.lastIndexOf('.')).replace('/', '.')
            + name.substring(outer.length()).replace('.', '$');
    try {
      return Class.forName(binary).asSubclass(Record.class);
    } catch (ClassNotFoundException | ClassCastException e) {
      throw new AssertionError(name + " is not a record; correct it in src/main/openapi", e);
    }
  }

  private Path file(String type) {
    List<Path> found =
        files.stream().filter(file -> file.endsWith(type.replace('.', '/') + ".java")).toList();
    assertEquals(1, found.size(), "source files of the type " + type + ": " + found);
    return found.getFirst();
  }

  /** The text of the file that declares the class. */
  String text(Class<?> type) {
    try {
      return Files.readString(file(type.getNestHost().getName()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The Javadoc of a record in Markdown, by component; its own has the empty name. */
  Map<String, String> javadoc(Class<?> record) {
    Matcher comment =
        Pattern.compile(
                "/\\*\\*((?:[^*]++|\\*(?!/))*+)\\*/[^;{}]*?record "
                    + record.getSimpleName()
                    + "\\(")
            .matcher(text(record));
    Map<String, String> texts = new HashMap<>();
    if (comment.find()) {
      String[] parts =
          comment
              .group(1)
              .replaceAll("(\\s*\n\\s*\\*)+\\s*(<p>)?", " ")
              .replaceAll("\\{@\\w+ ([^}]*)}", "`$1`")
              .split("@param ", -1);
      texts.put("", parts[0].strip());
      for (int i = 1; i < parts.length; i++) {
        String[] parameter = parts[i].split(" ", 2);
        texts.put(parameter[0], parameter[1].strip());
      }
    }
    return texts;
  }
}
