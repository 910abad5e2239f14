package io.discovery.dist;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class LauncherTest {
  private static final Pattern EXCLUDED =
      Pattern.compile("CompileCommand=exclude,([\\w.]+)::(\\w+)");

  /** The runtime silently ignores the option if a new version of a library renames the method. */
  @Test
  void methodsThatAreExcludedFromCompilationExist() throws IOException {
    List<MatchResult> excluded =
        EXCLUDED
            .matcher(Files.readString(Path.of("src/main/options/server.options")))
            .results()
            .toList();
    assertFalse(excluded.isEmpty());
    for (MatchResult each : excluded) {
      assertDoesNotThrow(() -> Class.forName(each.group(1)).getDeclaredMethod(each.group(2)));
    }
  }
}
