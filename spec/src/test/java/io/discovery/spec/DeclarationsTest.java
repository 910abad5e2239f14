package io.discovery.spec;

import static io.discovery.fixtures.Texts.assertContains;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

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

  @OnEachPuppet
  void aWarningOfTheCompilationReachesTheNode(PuppetVersion version, @TempDir Path home) {
    String site =
        "class { 'discovery': install_method => 'none', config_dir => '%s', validate => false, config_hash => { recusors => ['192.0.2.1'] } }"
            .formatted(home.resolve("etc"));
    Ruby run = Ruby.withModules(version, home, "agent.rb", "true").reading(site);
    // That of the compilation has the scope before the text.
    assertContains(
        run.run().expectSuccess().output(),
        "Warning: discovery: the configuration has the unknown key 'recusors'");
  }
}
