package io.discovery.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Classes of Vert.x that are not public API may change in any release. */
class VertxApiTest {
  private static final Pattern NOT_PUBLIC =
      Pattern.compile("import io\\.vertx\\.(\\w+\\.)*(internal|impl)\\.");

  private static final String REASON = "Not public API of Vert.x";

  @Test
  void aFileThatUsesThemSaysWhy() {
    List<Path> unexplained =
        Project.sources().stream()
            .filter(file -> file.toString().contains("/src/main/"))
            .filter(file -> lacksTheReason(Project.read(file)))
            .toList();
    assertEquals(
        List.of(), unexplained, "use public API, or write a comment \"" + REASON + ", which …\"");
  }

  private static boolean lacksTheReason(String source) {
    return NOT_PUBLIC.matcher(source).find() && !source.contains(REASON);
  }
}
