package io.discovery.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.TreeScanner;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Files have at most 400 lines besides comments and imports, methods at most 60 lines, and shipped
 * packages at most 45 files. Larger ones usually have more than one purpose.
 */
class SizeTest {
  private static final int FILE_LINES = 400;
  private static final int METHOD_LINES = 60;
  private static final int PACKAGE_FILES = 45;

  private static final Pattern JAVA_NOT_COUNTED = Pattern.compile("//|import ");
  private static final Pattern SCRIPT_NOT_COUNTED =
      Pattern.compile("#|(require|require_relative) ['\"]|(from \\S+ )?import ");

  @Test
  void noFileIsTooLong() {
    List<String> tooLong =
        Stream.of(".java", ".rb", ".pp", ".py")
            .flatMap(suffix -> Project.files(suffix).stream())
            .filter(file -> lines(file) > FILE_LINES)
            .map(file -> file + ": " + lines(file) + " lines; divide it by purpose")
            .toList();
    assertEquals(List.of(), tooLong);
  }

  @Test
  void noMethodIsTooLong() {
    Parsed parsed = Parsed.of(Project.sources());
    List<String> tooLong = new ArrayList<>();
    for (CompilationUnitTree unit : parsed.units()) {
      unit.accept(new LongMethods(parsed, unit, tooLong), null);
    }
    assertEquals(List.of(), tooLong);
  }

  @Test
  void noShippedPackageHasTooManyFiles() {
    Map<String, Integer> files = new TreeMap<>();
    for (Path file : Project.sources()) {
      if (file.startsWith("agent")
          && !file.startsWith("agent/testing")
          && file.toString().contains("/src/main/")) {
        files.merge(String.valueOf(file.getParent()), 1, Integer::sum);
      }
    }
    files.values().removeIf(count -> count <= PACKAGE_FILES);
    assertEquals(Map.of(), files, "divide the package by purpose");
  }

  @Test
  void commentsAndImportsAreNotCounted() {
    String java =
        """
        import a.B;
        /**
         * Text.
         */
        int a = b(
            // Why.
            /* named= */ c
                * d); // Why.
        /** Text. */

        """;
    assertEquals(4, javaLines(java));
    assertEquals(1, scriptLines("# Text.\nrequire 'a'\nfrom a import b\nrequire => A, # Why.\n"));
  }

  private static long lines(Path file) {
    String text = Project.read(file);
    return file.toString().endsWith(".java") ? javaLines(text) : scriptLines(text);
  }

  private static long javaLines(String text) {
    long counted = 0;
    boolean inComment = false;
    for (String line : text.lines().map(String::strip).toList()) {
      if (inComment || line.startsWith("/*")) {
        int end = line.indexOf("*/");
        inComment = end < 0;
        counted += inComment || end == line.length() - 2 ? 0 : 1;
      } else if (!JAVA_NOT_COUNTED.matcher(line).lookingAt()) {
        counted++;
      }
    }
    return counted;
  }

  private static long scriptLines(String text) {
    return text.lines()
        .filter(line -> !SCRIPT_NOT_COUNTED.matcher(line.strip()).lookingAt())
        .count();
  }

  private static final class LongMethods extends TreeScanner<@Nullable Void, @Nullable Void> {
    private final Parsed parsed;
    private final CompilationUnitTree unit;
    private final List<String> found;

    LongMethods(Parsed parsed, CompilationUnitTree unit, List<String> found) {
      this.parsed = parsed;
      this.unit = unit;
      this.found = found;
    }

    @Override
    public @Nullable Void visitMethod(MethodTree method, @Nullable Void none) {
      long lines = parsed.lines(unit, method);
      if (lines > METHOD_LINES) {
        found.add(parsed.place(unit, method) + " " + method.getName() + ": " + lines + " lines");
      }
      return super.visitMethod(method, null);
    }
  }
}
