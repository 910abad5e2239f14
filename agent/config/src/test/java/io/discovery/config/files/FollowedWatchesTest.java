package io.discovery.config.files;

import static io.discovery.config.files.WatchedDirectories.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.config.files.ConfigDirectories.Definitions;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Watches in the configuration directories, which are followed like definitions. */
class FollowedWatchesTest {
  @TempDir Path dir;

  private static String watch(String type) {
    return "{\"watches\": [{\"type\": \"" + type + "\", \"args\": [\"/bin/true\"]}]}";
  }

  private static String watched(Definitions definitions) {
    return definitions.watches().stream()
        .map(each -> each.view().type().text())
        .sorted()
        .toList()
        .toString();
  }

  private static void awaitWatched(WatchedDirectories watching, String types) throws Exception {
    watching.await(definitions -> watched(definitions).equals(types));
  }

  @Test
  void addedChangedAndRemovedWatchesTakeEffectWithoutAReload() throws Exception {
    Path file = dir.resolve("watch_a.json");
    put(file, watch("nodes"));
    try (WatchedDirectories watching = new WatchedDirectories(dir)) {
      awaitWatched(watching, "[nodes]");
      put(dir.resolve("watch_b.json"), watch("event"));
      awaitWatched(watching, "[event, nodes]");
      put(file, watch("services"));
      awaitWatched(watching, "[event, services]");
      Files.delete(file);
      awaitWatched(watching, "[event]");
    }
  }

  @Test
  void onlyTheRefusedWatchIsQuarantinedUntilItIsCorrected() throws Exception {
    Path file = dir.resolve("watch_a.json");
    put(file, watch("nodes"));
    try (WatchedDirectories watching = new WatchedDirectories(dir)) {
      awaitWatched(watching, "[nodes]");
      put(file, watch("noodles"));
      put(dir.resolve("watch_b.json"), watch("event"));
      awaitWatched(watching, "[event, nodes]");
      String problems = watching.rescan().toString();
      assertTrue(problems.startsWith("{" + file + "=[" + file + ":1:"), problems);
      put(file, watch("services"));
      awaitWatched(watching, "[event, services]");
      assertEquals("{}", watching.rescan().toString());
    }
  }
}
