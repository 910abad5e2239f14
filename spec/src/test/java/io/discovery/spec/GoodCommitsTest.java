package io.discovery.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A good commit ends as it would under plain Puppet, only later, and a held instance keeps working:
 * generated sequences of commits and drift, applied with and without the guard. {@code
 * -Dguard.cases=N} sets the number of cases for each version, {@code -Dguard.first=N} the first
 * seed of all versions.
 */
@Tag("extended")
class GoodCommitsTest {
  private static final int CASES = Integer.getInteger("guard.cases", 5);

  /** Several times the cases that a planted bug needs. */
  private static final int MOST_ATTEMPTS = 100;

  private static final Map<PuppetVersion, UnaryOperator<String>> RUNNING =
      new EnumMap<>(PuppetVersion.class);

  /** Returns an empty text if the case has no difference. */
  private static synchronized String difference(PuppetVersion version, int seed, String bug) {
    UnaryOperator<String> cases = RUNNING.computeIfAbsent(version, GoodCommitsTest::start);
    return String.valueOf(Json.read(cases.apply(seed + " " + bug)));
  }

  private static UnaryOperator<String> start(PuppetVersion version) {
    Path home = SpecPaths.home("good-commits-" + version.suite);
    return Ruby.withModules(version, home, "guard/differential/cases.rb").start();
  }

  @OnEachPuppet
  void theGuardOnlyDelaysGoodCommits(PuppetVersion version) {
    int major = Integer.parseInt(version.versionPrefix.substring(0, 1));
    int first = Integer.getInteger("guard.first", major * 1000);
    for (int seed = first; seed < first + CASES; seed++) {
      assertEquals("", difference(version, seed, ""));
    }
  }

  @ParameterizedTest
  @CsvSource({"lost, the programs have loaded the same", "invented, no refresh is invented"})
  void aPlantedBugInRefreshesIsFound(String bug, String rule) {
    String found = "";
    for (int seed = 1; seed <= MOST_ATTEMPTS && !found.startsWith(rule); seed++) {
      found = difference(PuppetVersion.oldest(), seed, bug);
    }
    assertTrue(found.startsWith(rule), "no case has shown the bug");
  }
}
