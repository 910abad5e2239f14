package io.discovery.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Users filter the log by the name before the colon, so it must not change when a class moves. */
class LoggerNamesTest {
  private static final Pattern OTHER_NAME =
      Pattern.compile("System\\.getLogger\\((?!\\s*\"io\\.discovery\\.[a-z]+\")");

  @Test
  void everyLoggerIsNamedAfterAnArea() {
    assertEquals(
        List.of(),
        Project.sources().stream()
            .filter(each -> OTHER_NAME.matcher(Project.read(each)).find())
            .toList(),
        "name the logger io.discovery.AREA, as the related classes do");
  }
}
