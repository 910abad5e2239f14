package io.discovery.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.localstate.Output;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The stored results of checks. */
class HistoryTest {
  private static final String[] BOTH = {"disk", "web"};

  private final History history = new History();

  /** Adds a result of one check at that time; {@code all} are the existing checks. */
  private static void add(History history, String check, String output, long now, String... all) {
    Output.Finding finding = new Output.Finding(check, CheckStatus.WARNING, output, now % 2 == 0);
    history.add(List.of(finding), Set.of(all), now);
  }

  @Test
  void theLatestResultsOfEachCheckAreKeptAndTheNewestComesFirst() {
    for (int i = 1; i <= 60; i++) {
      add(history, "disk", "turn " + i, i, BOTH);
    }
    add(history, "web", "other", 61, BOTH);
    List<LocalAgent.Finding> found = history.of("disk");
    assertEquals(History.MAX_RESULTS, found.size());
    assertEquals(
        new LocalAgent.Finding(60, CheckStatus.WARNING, "turn 60", true), found.getFirst());
    assertEquals(
        new LocalAgent.Finding(11, CheckStatus.WARNING, "turn 11", false), found.getLast());
    assertEquals(List.of(), history.of("unknown"));
  }

  private void addMany(CheckStatus status, String output) {
    for (int i = 0; i < 2 * History.MAX_RESULTS; i++) {
      history.add(List.of(new Output.Finding("disk", status, output + i, false)), Set.of(BOTH), i);
    }
  }

  @Test
  void earlierChangesOfStatusAreKeptUpToALimitAlsoOverARestart(@TempDir Path data) {
    addMany(CheckStatus.PASSING, "well ");
    addMany(CheckStatus.CRITICAL, "full ");
    addMany(CheckStatus.PASSING, "repaired ");
    new HistoryFile(data, history).write();
    History next = new History();
    new HistoryFile(data, next).read();
    assertEquals(
        List.of("repaired 0", "full 0"),
        next.withChanges("disk").stream()
            .skip(History.MAX_RESULTS)
            .map(LocalAgent.Finding::output)
            .toList());

    for (int i = 0; i < History.MAX_CHANGES; i++) {
      addMany(CheckStatus.CRITICAL, "full ");
      addMany(CheckStatus.PASSING, "repaired ");
    }
    assertEquals(History.MAX_RESULTS + History.MAX_CHANGES, history.withChanges("disk").size());
    assertEquals(History.MAX_RESULTS, history.of("disk").size());
  }

  @Test
  void equalOutputsInARowAreStoredOnceAndTruncated() {
    add(history, "disk", "x".repeat(511) + "\uD83D\uDE00 and more", 1, BOTH);
    add(history, "disk", "x".repeat(511) + "\uD83D\uDE00 and more", 2, BOTH);
    List<LocalAgent.Finding> found = history.of("disk");
    assertEquals("x".repeat(511), found.getFirst().output());
    assertSame(found.getFirst().output(), found.getLast().output());
  }

  @Test
  void theResultsOfARemovedCheckAreRemoved() {
    add(history, "disk", "full", 1, BOTH);
    add(history, "web", "well", 2, "web");
    assertEquals(List.of(), history.of("disk"));
    assertEquals(1, history.of("web").size());
  }

  @Test
  void theHistoryContinuesAfterARestart(@TempDir Path data) throws Exception {
    add(history, "disk", "full", 1, BOTH);
    add(history, "disk", "still full", 2, BOTH);
    add(history, "web", "well", 3, BOTH);
    new HistoryFile(data, history).write();
    History next = new History();
    new HistoryFile(data, next).read();
    assertEquals(history.of("disk"), next.of("disk"));
    // No check exists before all definitions have been read.
    add(next, "disk", "empty", 4, "disk");
    assertEquals(
        List.of("empty", "still full", "full"),
        next.of("disk").stream().map(LocalAgent.Finding::output).toList());
    assertEquals(1, next.of("web").size());
    add(next, "disk", "empty", System.currentTimeMillis() + 3_600_000, "disk");
    assertEquals(List.of(), next.of("web"), "the check has not returned");
  }

  @Test
  void aFileThatIsNoHistoryIsIgnored(@TempDir Path data) throws Exception {
    Files.writeString(data.resolve("check-history"), "something else");
    new HistoryFile(data, history).read();
    assertEquals(List.of(), history.of("disk"));
  }
}
