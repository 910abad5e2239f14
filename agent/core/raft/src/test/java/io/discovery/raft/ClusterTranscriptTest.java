package io.discovery.raft;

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
 * Scenarios of several servers, with the expected messages and state changes after each line.
 * {@code -Dtranscripts.rewrite=true} writes the expected lines anew, to be reviewed as a diff.
 * After etcd's {@code rafttest}.
 */
class ClusterTranscriptTest {
  private static final Path DIRECTORY = Path.of("src", "test", "resources", "clusters");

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
    TranscriptCluster cluster = new TranscriptCluster(events);
    for (String line : scenario) {
      if (line.startsWith("    ")) {
        continue;
      }
      out.append(line).append('\n');
      if (!line.isEmpty() && !line.startsWith("#")) {
        cluster.play(line.split(" ", -1));
        events.forEach(each -> out.append("    ").append(each).append('\n'));
        events.clear();
      }
    }
    return out.toString();
  }
}
