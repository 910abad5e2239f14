package io.discovery.spec;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the rspec-puppet suite in {@code puppet-module/spec}, and the suites in {@code
 * src/test/ruby}.
 */
@Tag("slow")
class RspecTest {
  /** Many times what the suite needs on JRuby, because other tests share the cores. */
  private static final long LIMIT_MINUTES = 20;

  /** The summary of a run that had examples, and left none pending. */
  private static final Pattern PASSED = Pattern.compile("(?m)^[1-9]\\d* examples, 0 failures$");

  private static final List<String> RUBY = List.of("ruby", "-r" + SpecPaths.LOADED_FEATURES);

  private static final Path SUITES = SpecPaths.TARGET.resolveSibling("src/test/ruby");

  private static final List<String> ALL = List.of("spec");

  /**
   * The specs of the patterns and functions, and whole catalogs that call the functions in Ruby.
   * JRuby needs seven times as long as Ruby, so it runs the others only with {@code
   * -Drspec.long=true}.
   */
  private static final List<String> RUBY_DEPENDENT =
      List.of("spec/type_aliases", "spec/functions", "spec/classes/discovery_consul_data_spec.rb");

  @OnEachPuppet
  void theSuitePasses(PuppetVersion version) throws IOException, InterruptedException {
    moduleSuite(version.suite, version, RUBY, Ruby.libraries(version), ALL);
  }

  @Test
  void theSuiteOfTheHelperForTemplatesPasses() throws IOException, InterruptedException {
    rspec("templates", RUBY, Ruby.libraries("rspec-trixie"), SUITES, List.of("apply_templates"));
  }

  /** One version is enough: {@link GuardTest} tries the guard's hooks on each. */
  @Test
  void theSuiteOfTheGuardPasses() throws IOException, InterruptedException {
    suiteWithPuppet("guard");
  }

  /** Runs a suite of {@code src/test/ruby}; further arguments are options of RSpec. */
  static void suiteWithPuppet(String... arguments) throws IOException, InterruptedException {
    PuppetVersion version = PuppetVersion.PUPPET_8;
    List<String> libraries = withRspec(version, Ruby.libraries(version));
    rspec(arguments[0], RUBY, libraries, SUITES, List.of(arguments));
  }

  /** Puppet Server compiles on JRuby, which has its own regular expressions and JSON library. */
  @Test
  @Tag("release")
  void theSuitePassesOnJRuby() throws IOException, InterruptedException {
    List<String> jruby =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx1g",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Djruby.compile.mode=OFF",
            "-Djruby.compile.invokedynamic=false",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "--add-opens=java.base/java.io=ALL-UNNAMED",
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
            "-cp",
            System.getProperty("java.class.path"),
            org.jruby.main.Main.class.getName());
    PuppetVersion version = PuppetVersion.PUPPET_8;
    List<String> paths = Boolean.getBoolean("rspec.long") ? ALL : RUBY_DEPENDENT;
    moduleSuite("jruby", version, jruby, Compilers.librariesOnJRuby(version), paths);
  }

  private static void moduleSuite(
      String name,
      PuppetVersion version,
      List<String> ruby,
      List<String> puppet,
      List<String> paths)
      throws IOException, InterruptedException {
    String output = rspec(name, ruby, withRspec(version, puppet), SpecPaths.MODULE, paths);
    assertContains(output, "Puppet " + version.versionPrefix);
  }

  /** Each Puppet gets the rspec-puppet that Debian 12 or 13 has beside it. */
  private static List<String> withRspec(PuppetVersion version, List<String> puppet) {
    List<String> libraries = new ArrayList<>(puppet);
    libraries.addAll(
        Ruby.libraries(version == PuppetVersion.PUPPET_7 ? "rspec-bookworm" : "rspec-trixie"));
    return libraries;
  }

  /** Returns the output of a run, which must pass. */
  private static String rspec(
      String name, List<String> ruby, List<String> libraries, Path directory, List<String> paths)
      throws IOException, InterruptedException {
    List<String> line = new ArrayList<>(ruby);
    libraries.forEach(library -> line.add("-I" + library));
    line.addAll(List.of("-rrspec/core", "-e", "RSpec::Core::Runner.invoke", "--"));
    line.addAll(paths);

    Path home = SpecPaths.home("rspec-" + name);
    Path log = home.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder(line)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    // Options of a user could select only some of the examples.
    builder.environment().keySet().removeAll(List.of("SPEC_OPTS", "XDG_CONFIG_HOME"));
    builder.environment().put("HOME", home.toString());
    builder.environment().put("LC_ALL", "C.UTF-8");
    Process rspec = builder.start();
    try {
      assertTrue(rspec.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES), "rspec did not end; see " + log);
    } finally {
      rspec.destroyForcibly();
    }
    String output = SpecPaths.read(log);
    assertEquals(0, rspec.exitValue(), output);
    assertTrue(PASSED.matcher(output).find(), output);
    return output;
  }
}
