package io.discovery.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WarnOnChangeTest {
  private final Logger logger = Logger.getLogger("io.discovery.repeated");
  private final List<String> lines = new ArrayList<>();
  private final WarnOnChange problem = new WarnOnChange(System.getLogger("io.discovery.repeated"));

  @BeforeEach
  void recordLines() {
    logger.setLevel(Level.ALL);
    logger.setUseParentHandlers(false);
    logger.setFilter(line -> lines.add(line.getLevel() + " " + line.getMessage()));
  }

  @Test
  void onlyAChangedLineIsLogged() {
    List.of("a", "a", "b", "b", "a").forEach(problem::warn);
    problem.log(System.Logger.Level.INFO, "c");
    problem.log(System.Logger.Level.INFO, "c");
    assertEquals(List.of("WARNING a", "WARNING b", "WARNING a", "INFO c"), lines);
  }

  @Test
  void aProblemThatReturnsIsLoggedAgain() {
    problem.warn("a");
    assertTrue(problem.isActive());
    problem.clear();
    assertFalse(problem.isActive());
    problem.warn("a");
    assertEquals(List.of("WARNING a", "WARNING a"), lines);
  }

  @Test
  void aProblemWithChangingTextsIsOneWarning() {
    List.of("a", "b").forEach(problem::warnFirst);
    problem.clear();
    problem.warnFirst("c");
    assertEquals(List.of("WARNING a", "FINE b", "WARNING c"), lines);
  }

  @Test
  void causesAreComparedByValueAndNotLogged() {
    assertTrue(problem.changesTo(List.of(1)));
    assertFalse(problem.changesTo(List.of(1)));
    assertTrue(problem.changesTo(List.of(2)));
    assertEquals(List.of(), lines);
  }
}
