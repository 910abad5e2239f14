package io.discovery.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Classes of Vert.x that are not public API may change in any release. */
class VertxApiTest {
  private static final Pattern NOT_PUBLIC =
      Pattern.compile("import io\\.vertx\\.(\\w+\\.)*(internal|impl)\\.");

  private static final String PLACE = "/io/discovery/os/vertx/";

  @Test
  void onlyOnePackageUsesThem() {
    List<Path> elsewhere =
        Project.sources().stream()
            .filter(file -> file.toString().contains("/src/main/"))
            .filter(file -> !file.toString().contains(PLACE))
            .filter(file -> NOT_PUBLIC.matcher(Project.read(file)).find())
            .toList();
    assertEquals(List.of(), elsewhere, "use public API, or a method of io.discovery.os.vertx");
  }

  /** Vert.x names its loggers after internal classes, which a new version may rename. */
  @Test
  void theLoggersThatTheAgentConfiguresExist() throws ClassNotFoundException {
    Pattern logger = Pattern.compile("getLogger\\(\"(io\\.vertx\\.[\\w.]+\\.[A-Z]\\w+)\"\\)");
    List<String> names =
        Project.sources().stream()
            .flatMap(file -> logger.matcher(Project.read(file)).results())
            .map(found -> found.group(1))
            .toList();
    assertFalse(names.isEmpty());
    for (String name : names) {
      assertEquals(name, Class.forName(name, false, getClass().getClassLoader()).getName());
    }
  }
}
