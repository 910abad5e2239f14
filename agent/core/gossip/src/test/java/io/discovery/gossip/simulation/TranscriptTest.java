package io.discovery.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.gossip.Input;
import io.discovery.gossip.Output;
import io.discovery.gossip.message.StreamMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Transcripts of small pools with all messages of their members. {@code -Dtranscripts.rewrite=true}
 * writes the messages again; review the difference.
 */
class TranscriptTest {
  private static final Path DIRECTORY = Path.of("src", "test", "resources", "pools");

  static List<Path> transcripts() throws IOException {
    try (Stream<Path> files = Files.list(DIRECTORY)) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("transcripts")
  void membersSendTheRecordedMessages(Path transcript) throws IOException {
    String expected = Files.readString(transcript);
    String actual = new Transcript().collectMetrics(expected.lines().toList());
    if (Boolean.getBoolean("transcripts.rewrite")) {
      Files.writeString(transcript, actual);
    } else {
      assertEquals(expected, actual);
    }
  }

  private static final class Transcript implements ScriptedPool.Listener {
    private final StringBuilder out = new StringBuilder();
    private ScriptedPool pool = ScriptedPool.of("A");
    private boolean silent;

    String collectMetrics(List<String> lines) {
      for (String line : lines) {
        if (!line.startsWith("    ")) {
          out.append(line).append('\n');
          if (!line.isEmpty() && !line.startsWith("#")) {
            silent = line.startsWith("quietly ");
            execute(line.replace("quietly ", "").split(" ", -1));
          }
        }
      }
      return out.toString();
    }

    private void execute(String[] words) {
      switch (words[0]) {
        case "members" -> {
          pool = ScriptedPool.of(Arrays.copyOfRange(words, 1, words.length));
          pool.listen(this);
        }
        case "run" -> pool.run(Double.parseDouble(words[1]));
        case "kill" -> pool.kill(words[1]);
        case "pause" -> pool.pause(words[1], Double.parseDouble(words[2]));
        case "start" -> pool.start(words[1]);
        case "join" -> pool.join(words[1], words[2]);
        case "leave" -> pool.deliver(words[1], new Input.Leave());
        case "disconnect" -> pool.deliver(words[1], new Input.ConnectionLost(words[2]));
        default -> throw new IllegalArgumentException(words[0]);
      }
    }

    @Override
    public void sent(double seconds, String from, String to, Output.Packet packet) {
      write(
          seconds,
          from
              + ">"
              + to
              + " "
              + packet.messages().stream()
                  .map(MessageFormatter::of)
                  .collect(Collectors.joining("; ")));
    }

    @Override
    public void sentOnStream(double seconds, StreamMessage message) {
      write(seconds, "stream: " + MessageFormatter.of(message));
    }

    @Override
    public void reported(double seconds, String at, Output.Event event) {
      write(seconds, at + ": " + MessageFormatter.of(event));
    }

    private void write(double seconds, String what) {
      if (!silent) {
        out.append("    %6.3f %s%n".formatted(seconds, what));
      }
    }
  }
}
