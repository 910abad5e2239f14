package io.discovery.spec;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * After every resource of a run, the files hold whole declarations: generated roles, commits and
 * faults on real Puppet. {@code -Ddeclarations.cases=N} sets the number of cases for each version,
 * {@code -Ddeclarations.first=N} the first seed.
 */
@Tag("extended")
class DeclarationsTest {
  private static final int CASES = Integer.getInteger("declarations.cases", 2);

  @OnEachPuppet
  void aRunThatFailsAnywhereLeavesWholeDeclarations(PuppetVersion version) {
    int major = Integer.parseInt(version.versionPrefix.substring(0, 1));
    int first = Integer.getInteger("declarations.first", major * 1000);
    for (int seed = first; seed < first + CASES; seed++) {
      Path home = SpecPaths.home("declarations-" + version.suite);
      Ruby cases = Ruby.withModules(version, home, "declarations/cases.rb", "" + seed, "1");
      assertContains(cases.run().expectSuccess().output(), "1 cases keep the rule");
    }
  }

  @ParameterizedTest
  @CsvSource({"'', web", "web, ''"})
  void aCheckThatMovesBetweenTheNodeAndAServiceStaysIfItsSuccessorIsSkipped(
      String from, String to, @TempDir Path home) throws IOException {
    String site =
        """
        class { 'discovery': install_method => 'none', config_dir => '%s', validate => false }
        discovery::service { 'web': }
        %s discovery::check { '%s': ttl => 1, service_id => %s }
        """;
    Path etc = home.resolve("etc");
    Ruby run = Ruby.withModules(PuppetVersion.oldest(), home, "agent.rb", "true");
    run.reading(site.formatted(etc, "", "old", from.isEmpty() ? "undef" : from))
        .run()
        .expectSuccess();
    String failure = "file { '/missing/file': ensure => file } ->";
    String output =
        run.reading(site.formatted(etc, failure, "new", to.isEmpty() ? "undef" : to))
            .run()
            .output();
    assertContains(output, "Skipping because of failed dependencies");
    String file = from.isEmpty() ? "check_old.json" : "service_web.json";
    assertContains(Files.readString(etc.resolve("puppet.d").resolve(file)), "\"old\"");
  }

  @Test
  void aChangedCheckOfAProgramsServiceWaitsForItsNewChecks(@TempDir Path home) throws IOException {
    String site =
        """
        class { 'discovery': install_method => 'none', config_dir => '%s', validate => false }
        discovery::check { 'old': tcp => 'localhost:%d', interval => 1, service_id => 'app' }
        """;
    String skipped =
        "file { '/missing/file': ensure => file } -> discovery::check { 'new': ttl => 1, service_id"
            + " => 'app' }";
    Path etc = home.resolve("etc");
    Ruby run = Ruby.withModules(PuppetVersion.oldest(), home, "agent.rb", "true");
    run.reading(site.formatted(etc, 81)).run().expectSuccess();
    assertContains(
        run.reading(site.formatted(etc, 82) + skipped).run().output(), "failed dependencies");
    assertContains(Files.readString(etc.resolve("puppet.d/check_old.json")), "localhost:81");
  }

  @OnEachPuppet
  void aWarningOfTheCompilationReachesTheNode(PuppetVersion version, @TempDir Path home) {
    String site =
        "class { 'discovery': install_method => 'none', config_dir => '%s', validate => false, config_hash => { recusors => ['192.0.2.1'] } }"
            .formatted(home.resolve("etc"));
    Ruby run = Ruby.withModules(version, home, "agent.rb", "true").reading(site);
    String output = run.run().expectSuccess().output();
    long lines = output.lines().filter(it -> it.contains("the unknown key 'recusors'")).count();
    assertEquals(2, lines, "the server's and the node's: " + output);
  }
}
