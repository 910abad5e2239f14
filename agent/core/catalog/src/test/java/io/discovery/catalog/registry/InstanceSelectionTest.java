package io.discovery.catalog.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.Samples;
import io.discovery.catalog.values.Versioned;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which instances of a pool are selected, and which only because too few are healthy. */
class InstanceSelectionTest {
  /** An instance described by one letter: its health, or why it is out of service. */
  private static Instance instance(int coordinate, char letter, int threshold) {
    Service plain = Service.of("web" + coordinate, "web", 80);
    Service service =
        Samples.protectedAt(threshold, plain)
            .withWeights(letter == 'd' || letter == 'z' ? new Weights(0, 0) : Weights.DEFAULT);
    Check check =
        switch (letter) {
          case 'w' -> check("tcp", CheckStatus.WARNING);
          case 'c' -> check("tcp", CheckStatus.CRITICAL);
          case 'm' -> check(Check.MAINTENANCE, CheckStatus.CRITICAL);
          case 'a' -> check(Check.ANNOUNCEMENT, CheckStatus.CRITICAL);
          case 'd' -> check(Check.WEIGHT, CheckStatus.PASSING);
          case 'p', 'z' -> check("tcp", CheckStatus.PASSING);
          default -> throw new IllegalArgumentException("" + letter);
        };
    Node node = new Node("n", "", "10.0.0.1", new TreeMap<>(), Collections.emptySortedMap());
    return new Instance(at(node), at(service), List.of(at(check)));
  }

  private static <T> Versioned<T> at(T value) {
    return new Versioned<>(value, 1, 1);
  }

  private static Check check(String type, CheckStatus status) {
    return new Check("c", "", status, "", "", "web", "web", List.of(), type, 0);
  }

  /**
   * Pools: p passes, w warns, c is critical, m is under maintenance, a is not announced, d is
   * drained, z has weight 0 without being drained. Selected instances are in capital letters;
   * unhealthy ones that are selected are followed by an exclamation mark.
   */
  @ParameterizedTest
  @CsvSource({
    "pwc, 0, false, PWc",
    "pwc, 0, true, Pwc",
    "ccc, 0, false, ccc",
    "pmad, 0, false, Pmad",
    "pz, 0, false, PZ",
    "ppcc, 50, false, PPcc",
    "pccc, 50, false, PC!C!C!",
    "ccc, 50, false, C!C!C!",
    "pppwww, 60, false, PPPWWW",
    "pppwww, 60, true, PPPW!W!W!",
    "pcmmmm, 50, false, Pcmmmm",
    "pccmad, 50, false, PC!C!mad",
    "mmm, 100, false, mmm"
  })
  void selectsInstances(String pool, int threshold, boolean onlyPassing, String expected) {
    List<Instance> all = new ArrayList<>();
    for (int i = 0; i < pool.length(); i++) {
      all.add(instance(i, pool.charAt(i), i == 0 ? threshold : 0));
    }
    InstanceSelection selection = InstanceSelection.of(all, onlyPassing);
    StringBuilder result = new StringBuilder();
    for (int i = 0; i < pool.length(); i++) {
      char letter = pool.charAt(i);
      boolean selected = selection.selects(all.get(i));
      result.append(selected ? Character.toUpperCase(letter) : letter);
      result.append(selection.selectsForProtection(all.get(i)) ? "!" : "");
    }
    assertEquals(expected, result.toString());
  }
}
