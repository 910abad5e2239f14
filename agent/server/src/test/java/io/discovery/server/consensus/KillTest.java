package io.discovery.server.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.raft.log.ServerIdentity;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class KillTest {
  private static final int KILLS = 6;

  @TempDir Path directory;

  @Test
  @Timeout(120)
  void acknowledgedEntriesSurviveKillsAtAnyMoment() throws Exception {
    Random random = new Random(7);
    Map<Long, String> acknowledged = new HashMap<>();
    for (int kill = 0; kill < KILLS; kill++) {
      int before = acknowledged.size();
      runAndKill("run" + kill, 200 + random.nextInt(3000), acknowledged);
      assertTrue(acknowledged.size() > before);
      check(acknowledged);
    }
  }

  /** Kills the child process after this number of acknowledgements. */
  private void runAndKill(String word, int after, Map<Long, String> acknowledged)
      throws IOException, InterruptedException {
    String path = System.getProperty("surefire.test.class.path");
    Process child =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                path == null ? System.getProperty("java.class.path") : path,
                KilledWriter.class.getName(),
                directory.toString(),
                word)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (BufferedReader lines = child.inputReader()) {
      int seen = 0;
      String line = lines.readLine();
      while (line != null) {
        // The kill may have truncated the last line.
        String[] words = line.split(" ", -1);
        if (words.length == 3 && words[2].equals(".")) {
          acknowledged.put(Long.parseLong(words[0]), words[1]);
        }
        seen++;
        if (seen == after) {
          // Process.destroyForcibly() would close the pipe before everything is read.
          child.toHandle().destroyForcibly();
        }
        line = lines.readLine();
      }
    }
    child.waitFor();
  }

  private void check(Map<Long, String> acknowledged) throws IOException {
    WordStateMachine words = new WordStateMachine();
    ServerIdentity unused = new ServerIdentity(UUID.randomUUID(), UUID.randomUUID());
    try (Consensus<String> _ = SoleServer.open(directory, unused, words, _ -> {})) {
      acknowledged.forEach(
          (index, word) -> assertEquals(word, words.published.get(index), "index " + index));
    }
  }
}
