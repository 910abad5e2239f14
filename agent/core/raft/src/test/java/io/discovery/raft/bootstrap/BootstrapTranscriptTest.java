package io.discovery.raft.bootstrap;

import io.discovery.fixtures.Transcripts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@link Transcripts} of servers that form a cluster, with their state changes. */
class BootstrapTranscriptTest {

  static List<Path> scenarios() throws IOException {
    return Transcripts.in("bootstrap");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("scenarios")
  void theServersBehaveAsExpected(Path scenario) throws IOException {
    List<String> output = new ArrayList<>();
    Transcripts.replay(scenario, output, new TranscriptPeers(output)::play);
  }
}
