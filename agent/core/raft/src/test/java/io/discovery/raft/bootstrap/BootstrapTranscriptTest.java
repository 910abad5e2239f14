package io.discovery.raft.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Scenarios of servers that form a cluster, with the expected state changes after each line. {@code
 * -Dtranscripts.rewrite=true} writes the expected lines anew, to be reviewed as a diff.
 */
class BootstrapTranscriptTest {
  private static final Path DIRECTORY = Path.of("src", "test", "resources", "bootstrap");

  static List<Path> scenarios() throws IOException {
    try (Stream<Path> files = Files.list(DIRECTORY)) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("scenarios")
  void theServersBehaveAsExpected(Path scenario) throws IOException {
    String expected = Files.readString(scenario);
    String actual = replay(expected.lines().toList());
    if (Boolean.getBoolean("transcripts.rewrite")) {
      Files.writeString(scenario, actual);
    } else {
      assertEquals(expected, actual);
    }
  }

  private static String replay(List<String> scenario) {
    StringBuilder out = new StringBuilder();
    List<String> events = new ArrayList<>();
    TranscriptPeers peers = new TranscriptPeers(events);
    for (String line : scenario) {
      if (line.startsWith("    ")) {
        continue;
      }
      out.append(line).append('\n');
      if (!line.isEmpty() && !line.startsWith("#")) {
        peers.play(line.split(" ", -1));
        events.forEach(each -> out.append("    ").append(each).append('\n'));
        events.clear();
      }
    }
    return out.toString();
  }
}
