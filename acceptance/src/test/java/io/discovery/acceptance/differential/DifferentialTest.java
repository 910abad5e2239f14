package io.discovery.acceptance.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Consul 1.8.7 and discovery differ only as {@code docs/reference/consul-differences.md} says. */
class DifferentialTest {
  /** The share of {@link Area#cases}; 100 is 100,000 cases. */
  private static final int PERCENT = Integer.getInteger("differential.percent", 5);

  /** The seed of each area's first case. The next case has the next seed. */
  private static final long FIRST = Long.getLong("differential.first", 1);

  /** With this option, one area runs, and {@code differential.cases} may replace its share. */
  private static final String ONLY = System.getProperty("differential.area", "");

  private static final int MAX_REPORTED = 25;
  private static final int MAX_TEXT_CHARS = 700;

  private static KnownDifferences known;

  @BeforeAll
  static void readTable() throws IOException {
    known = new KnownDifferences("| reason | request | with | part | Consul | discovery |");
  }

  static List<Area> areas() {
    return ONLY.isEmpty() ? List.of(Area.values()) : List.of(Area.valueOf(ONLY));
  }

  @ParameterizedTest
  @MethodSource("areas")
  void everyDifferenceIsListed(Area area) throws IOException {
    int count = Integer.getInteger("differential.cases", area.cases() * PERCENT / 100);
    Map<String, List<String>> unlisted = new LinkedHashMap<>();
    int equal = 0;
    try (Cases cases = area.generator();
        Peers peers = new Peers(cases.configuration())) {
      cases.prepare(peers);
      for (long seed = FIRST; seed < FIRST + count; seed++) {
        Case current = new Case(seed);
        cases.run(peers, current);
        equal += current.differences().isEmpty() ? 1 : 0;
        for (Case.Difference each : current.differences()) {
          if (!known.lists(each)) {
            unlisted
                .computeIfAbsent(kind(each), _ -> new ArrayList<>())
                .add(describe(seed, current, each));
          }
        }
      }
    }
    System.out.printf("%s: %d cases, %d of them without any difference%n", area, count, equal);
    assertTrue(unlisted.isEmpty(), () -> report(area, unlisted));
  }

  /** Only a full run meets every difference. */
  @AfterAll
  static void everyRowIsNeeded() {
    if (PERCENT >= 100 && ONLY.isEmpty()) {
      assertEquals(List.of(), known.unusedRows(), "no case has shown these differences");
    }
  }

  private static String kind(Case.Difference difference) {
    String kind = difference.request() + ", " + difference.part();
    return difference.part().equals("status")
        ? kind + " " + difference.consul() + " and " + difference.ours()
        : kind;
  }

  private static String describe(long seed, Case current, Case.Difference difference) {
    return "  seed %d: Consul has %s, discovery %s\n  %s\n  with %s"
        .formatted(
            seed,
            shortened(difference.consul()),
            shortened(difference.ours()),
            String.join(
                "\n  ", current.inputs().stream().map(DifferentialTest::shortened).toList()),
            shortened(String.join("; ", difference.traits())));
  }

  private static String shortened(String text) {
    return text.length() <= MAX_TEXT_CHARS ? text : text.substring(0, MAX_TEXT_CHARS) + "…";
  }

  /** Shows the shortest example of each kind. */
  private static String report(Area area, Map<String, List<String>> unlisted) {
    StringBuilder text = new StringBuilder();
    text.append(
        ("%d kinds of differences are not listed. Fix them, or add rows. To repeat a case: ./test"
                + " DifferentialTest -Ddifferential.area=%s -Ddifferential.cases=1"
                + " -Ddifferential.first=SEED\n")
            .formatted(unlisted.size(), area));
    unlisted.entrySet().stream()
        .limit(MAX_REPORTED)
        .forEach(kind -> {
          List<String> examples = kind.getValue();
          String shortest =
              examples.stream().reduce((a, b) -> a.length() <= b.length() ? a : b).orElseThrow();
          text.append("%s, %d times\n%s\n".formatted(kind.getKey(), examples.size(), shortest));
        });
    return text.toString();
  }
}
