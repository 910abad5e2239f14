package io.discovery.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the examples, the reference, the style and the metadata of the modules. */
class DocumentationTest {
  private static final String TAG = "# @example";
  private static final String RESULT = " # => ";

  /** Returns the examples in the comments of a file. */
  private static List<String> examples(Path file) {
    List<String> examples = new ArrayList<>();
    StringBuilder body = new StringBuilder();
    boolean inside = false;
    for (String line : SpecPaths.read(file).lines().toList()) {
      if (inside && (line.startsWith("#   ") || line.equals("#"))) {
        body.append(line.substring(1)).append('\n');
        continue;
      }
      if (inside) {
        examples.add(body.toString().stripTrailing());
        body.setLength(0);
      }
      inside = line.startsWith(TAG);
    }
    return examples;
  }

  @OnEachPuppet
  void theExamplesOfClassesAndDefinesCompile(PuppetVersion version) {
    int compiled = 0;
    for (Path file : SpecPaths.files(SpecPaths.MODULE.resolve("manifests"), ".pp")) {
      for (String example : examples(file)) {
        Outcome.Compiled outcome = Puppet.of(version).compile(example);
        // A site names its servers once, and not in each example.
        assertEquals(
            List.of(),
            outcome.warnings().stream().filter(it -> !it.contains("is given no server")).toList(),
            example);
        compiled++;
      }
    }
    assertFalse(compiled == 0);
  }

  @OnEachPuppet
  void theExampleOfAControlRepositoryCompiles(PuppetVersion version) {
    Catalog catalog =
        Puppet.of(version).compile(SpecPaths.read(SpecPaths.EXAMPLES.resolve("site.pp"))).catalog();
    catalog.assertContent(
        "/etc/discovery/puppet.d/service_puppetmaster.json",
        """
        {
          "checks": [
            {
              "id": "puppetmaster_tcp",
              "interval": "10s",
              "name": "puppetmaster_tcp",
              "service_id": "puppetmaster",
              "tcp": "localhost:8140"
            }
          ],
          "service": {
            "announce": "after_run",
            "id": "puppetmaster",
            "name": "puppetmaster",
            "port": 8140
          }
        }
        """);
  }

  @Test
  void theExamplesOfFunctionsHaveTheResultsTheyShow() {
    List<Path> files =
        new ArrayList<>(SpecPaths.files(SpecPaths.MODULE.resolve("functions"), ".pp"));
    files.addAll(SpecPaths.files(SpecPaths.MODULE.resolve("lib/puppet/functions"), ".rb"));
    List<String> expressions = new ArrayList<>();
    for (Path file : files) {
      List<String> examples = examples(file);
      assertFalse(examples.isEmpty(), file + " has no example");
      for (String line : String.join("\n", examples).lines().toList()) {
        int result = line.indexOf(RESULT);
        expressions.add(
            result < 0
                ? "(" + line + ") =~ NotUndef"
                : "("
                    + line.substring(0, result)
                    + ") == "
                    + line.substring(result + RESULT.length()));
      }
    }
    // Without an agent, the example of discovery::endpoints would wait for its whole timeout.
    String path = "/v1/health/service/db?tag=primary&passing&in-dns&brief";
    try (FakeAgent agent = FakeAgent.answering().with(path, "[]")) {
      expressions.replaceAll(
          each -> each.replace("'default' => []", "'default' => [], 'port' => " + agent.port()));
      List<Object> answers = Puppet.any().evaluate(expressions);
      for (int i = 0; i < expressions.size(); i++) {
        assertEquals(true, answers.get(i), expressions.get(i));
      }
      assertEquals(List.of(path), agent.requests());
    }
  }

  @Test
  void onlyTheFunctionsForUsersArePublic() {
    List<String> open =
        SpecPaths.read(SpecPaths.MODULE.resolve("REFERENCE.md"))
            .lines()
            .dropWhile(line -> !line.equals("#### Public Functions"))
            .takeWhile(line -> !line.equals("#### Private Functions"))
            .filter(line -> line.startsWith("* "))
            .map(line -> line.split("`", -1)[1])
            .toList();
    assertEquals(
        List.of("discovery::endpoints", "discovery::json", "discovery::reload"),
        open,
        "mark a function that only the module calls with @api private");
  }

  @Test
  @Tag("lint")
  void puppetLintReportsNoProblem() {
    Path module = SpecPaths.modulePath().resolve("discovery");
    List<Path> files = new ArrayList<>();
    for (String part : List.of("manifests", "functions", "types")) {
      files.addAll(SpecPaths.files(module.resolve(part), ".pp"));
    }
    files.addAll(SpecPaths.files(SpecPaths.MODULE.resolveSibling("examples"), ".pp"));
    assertEquals(List.of(), Puppet.any().lint(files.stream().map(Path::toString).toList()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"puppet-module", "hiera-backend"})
  void theReferenceIsUpToDate(String module) {
    Path source = SpecPaths.MODULE.resolveSibling(module);
    Path generated = SpecPaths.TARGET.resolve(module).resolve("REFERENCE.md");
    Puppet.any().writeReference(source, generated);
    assertEquals(
        SpecPaths.read(generated),
        SpecPaths.read(source.resolve("REFERENCE.md")),
        "%1$s/REFERENCE.md is out of date: cp spec/target/%1$s/REFERENCE.md %1$s/"
            .formatted(module));
  }

  @OnEachPuppet
  void theMetadataListsTheTestedVersions(PuppetVersion version) {
    String product = version == PuppetVersion.OPENVOX_9 ? "openvox" : "puppet";
    for (Path module : List.of(SpecPaths.MODULE, SpecPaths.HIERA, SpecPaths.FACTS)) {
      String metadata = SpecPaths.read(module.resolve("metadata.json"));
      Matcher requirement =
          Pattern.compile("\"name\": \"" + product + "\",\\s+\"version_requirement\": \"([^\"]+)\"")
              .matcher(metadata);
      assertTrue(requirement.find(), product);
      // A release candidate counts as its release.
      String release = Puppet.of(version).version().replaceFirst("-.*", "");
      assertEquals(
          true,
          Puppet.any()
              .evaluate("SemVer('%s') =~ SemVer['%s']".formatted(release, requirement.group(1))));
    }
  }
}
