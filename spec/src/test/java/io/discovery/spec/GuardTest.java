package io.discovery.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Guarded resources change only in a turn: generated catalogs, commits and runs on real Puppet.
 * {@code -Dguard.cases=N} sets the number of cases for each version, {@code -Dguard.first=N} the
 * first seed.
 */
@Tag("extended")
class GuardTest {
  private static final int CASES = Integer.getInteger("guard.cases", 10);
  private static final int FIRST = Integer.getInteger("guard.first", 1);

  /** Each version gets other seeds. */
  private static final int SEEDS_OF_VERSION = 100_000;

  /** Several times the cases that a planted bug needs. */
  private static final int MOST_ATTEMPTS = 50;

  private static final Map<PuppetVersion, UnaryOperator<String>> RUNNING =
      new EnumMap<>(PuppetVersion.class);

  /** Returns the breach of one case, or else an empty text. */
  private static synchronized String breach(PuppetVersion version, int seed, String unguarded) {
    String answer =
        RUNNING.computeIfAbsent(version, GuardTest::start).apply(seed + " " + unguarded);
    return answer.startsWith("no breach on Puppet " + version.versionPrefix)
        ? ""
        : String.valueOf(Json.read(answer));
  }

  private static UnaryOperator<String> start(PuppetVersion version) {
    Path home = SpecPaths.home("guard-" + version.suite);
    return Ruby.withModules(version, home, "guard/cases.rb").start();
  }

  @OnEachPuppet
  void noGeneratedCaseBreachesTheRule(PuppetVersion version) {
    int first = FIRST + SEEDS_OF_VERSION * Integer.parseInt(version.versionPrefix.substring(0, 1));
    for (int seed = first; seed < first + CASES; seed++) {
      assertEquals("", breach(version, seed, ""));
    }
  }

  /** Prints what the guard adds to a run without a change. */
  @Test
  @Tag("long")
  void theCostOfAnUnchangedRunIsMeasured() {
    Path home = SpecPaths.home("guard-cost");
    String figures =
        Ruby.withModules(PuppetVersion.PUPPET_8, home, "guard/cost.rb").start().apply("");
    System.out.println(figures);
    assertTrue(figures.endsWith("no process was started"), figures);
  }

  @ParameterizedTest
  @ValueSource(strings = {"file", "package", "exec", "setting"})
  void aTypeWithoutItsGuardIsFound(String type) {
    String found = "";
    for (int seed = 1; seed <= MOST_ATTEMPTS && found.isEmpty(); seed++) {
      found = breach(PuppetVersion.oldest(), seed, type);
    }
    assertTrue(
        found.matches("(?s)Breach [^\n]*(needs a|stay as they were|only for a guarded change).*"),
        found);
  }
}
