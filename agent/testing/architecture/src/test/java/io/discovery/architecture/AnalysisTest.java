package io.discovery.architecture;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Error Prone and NullAway report no warnings in any source, main or test.
 *
 * <p>The checkers take several times as long as the compiler, so they would delay every build and
 * every test if they were part of it. The build only rejects the warnings of javac itself.
 */
@Tag("lint")
class AnalysisTest {
  private static final String MAIN = "src/main/java/";
  private static final String TEST = "src/test/java/";

  private static final String CHECKS =
      String.join(
          " ",
          "-Xplugin:ErrorProne",
          "-Xep:ArrayRecordComponent:OFF",
          "-Xep:ByteBufferBackingArray:OFF",
          // No caller changes a returned collection, so List.of() may stand for an empty ArrayList.
          "-Xep:MixedMutabilityReturnType:OFF",
          "-Xep:NullAway:ERROR",
          "-XepOpt:NullAway:OnlyNullMarked=true",
          "-XepOpt:NullAway:ExcludedFieldAnnotations=picocli.CommandLine.Mixin,"
              + "picocli.CommandLine.Option,picocli.CommandLine.Parameters,picocli.CommandLine.Spec");

  /** The last two options make javac analyse everything without writing classes. */
  private static final List<String> OPTIONS =
      List.of(
          "-proc:none",
          "-implicit:none",
          "-Xmaxwarns",
          "1000",
          "-XDcompilePolicy=simple",
          "-XDaddTypeAnnotationsToSymbol=true",
          "--should-stop=ifError=FLOW",
          "--should-stop=ifNoError=FLOW");

  @Test
  void noSourceHasWarnings() throws IOException {
    List<Path> sources = sources();
    assertEquals(
        List.of(),
        sources.isEmpty() ? List.of() : warnings(sources),
        "if a library is missing, add it to agent/testing/architecture/pom.xml");
  }

  /** Without this test, a checker that does not run would go unnoticed. */
  @Test
  void bothCheckersAreActive(@TempDir Path directory) throws IOException {
    Path planted = directory.resolve("Planted.java");
    Files.writeString(
        planted,
        """
        package planted;

        @org.jspecify.annotations.NullMarked
        class Planted {
          String nothing() {
            new Exception();
            return null;
          }
        }
        """);
    assertContains(String.join("\n", warnings(List.of(planted))), "[DeadException]", "[NullAway]");
  }

  private static List<String> warnings(List<Path> files) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
    String libraries = System.getProperty("java.class.path");
    List<String> options = new ArrayList<>(OPTIONS);
    options.addAll(
        List.of("-classpath", libraries, "-processorpath", libraries, "-sourcepath", sourcePath()));
    options.add(CHECKS);
    try (StandardJavaFileManager manager =
        compiler.getStandardFileManager(diagnostics, null, null)) {
      var sources = manager.getJavaFileObjectsFromPaths(files);
      compiler.getTask(null, manager, diagnostics, options, null, sources).call();
    }
    return diagnostics.getDiagnostics().stream().map(AnalysisTest::describe).toList();
  }

  /**
   * The sources of the product and its tests, without the benchmarks, whose fields JMH sets. A
   * package that is documented in the main sources is not documented again in the tests.
   */
  private static List<Path> sources() {
    Set<String> described =
        Project.sources().stream()
            .map(Path::toString)
            .filter(file -> file.contains(MAIN) && file.endsWith("package-info.java"))
            .map(file -> file.substring(file.indexOf(MAIN) + MAIN.length()))
            .collect(Collectors.toSet());
    return Project.changedSources().stream()
        .filter(file -> !file.startsWith("bench"))
        .filter(file -> !described.contains(file.toString().replaceFirst(".*" + TEST, "")))
        .map(Project.ROOT::resolve)
        .toList();
  }

  /** Where the compiler finds the classes that the analysed files use. */
  private static String sourcePath() {
    return Project.sources().stream()
        .map(file -> file.toString().replaceFirst("(/src/[a-z]+/java)/.*", "$1"))
        .distinct()
        .map(root -> Project.ROOT.resolve(root).toString())
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static String describe(Diagnostic<? extends JavaFileObject> one) {
    JavaFileObject file = one.getSource();
    String place =
        file == null
            ? ""
            : Project.ROOT.relativize(Path.of(file.toUri())) + ":" + one.getLineNumber() + " ";
    return place + one.getMessage(Locale.ROOT);
  }
}
