package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * An instance is in DNS only with all its checks, whichever resource of a run fails and whenever
 * the agent restarts: the generated cases of {@code DeclarationsTest}, with a real agent. {@code
 * -Ddeclarations.cases=N} sets their number, {@code -Ddeclarations.first=N} the first seed.
 */
class DeclarationsInEffectTest {
  private static final int CASES = Integer.getInteger("declarations.cases", 2);
  private static final int FIRST = Integer.getInteger("declarations.first", 1);

  private static Path inProject(String path) {
    return Path.of("..", path).toAbsolutePath().normalize();
  }

  @Test
  void theAgentAnswersWholeDeclarationsOnly() throws IOException {
    Path home = Distribution.directory("declarations").toRealPath();
    Path modules = Files.createDirectory(home.resolve("modules"));
    Files.createSymbolicLink(modules.resolve("discovery"), inProject("puppet-module"));
    Path script = inProject("spec/src/test/resources/io/discovery/spec/declarations/cases.rb");
    List<String> line = new ArrayList<>(List.of("ruby", "-rset"));
    line.add("-r" + inProject("spec/facter/test_configuration.rb"));
    Stream.of(script, home, modules, FIRST, CASES, Distribution.BUILT.launcher())
        .forEach(word -> line.add(word.toString()));
    Stream.generate(Ports::free).limit(4).forEach(port -> line.add(port.toString()));

    Command cases = Command.of(line.toArray(String[]::new)).with("LC_ALL", "C.UTF-8");
    assertContains(
        cases.within(Duration.ofMinutes(3L * CASES)).check().out(), CASES + " cases keep the rule");
  }
}
