package io.discovery.gossip.simulation;

import io.discovery.fixtures.Transcripts;
import io.discovery.gossip.Input;
import io.discovery.gossip.Output;
import io.discovery.gossip.message.StreamMessage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@link Transcripts} of small pools, with all messages of their members. */
class TranscriptTest implements ScriptedPool.Listener {
  private final List<String> lines = new ArrayList<>();
  private ScriptedPool pool = ScriptedPool.of("A");

  static List<Path> transcripts() throws IOException {
    return Transcripts.in("pools");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("transcripts")
  void membersSendTheRecordedMessages(Path transcript) throws IOException {
    Transcripts.replay(transcript, lines, this::execute);
  }

  private void execute(String[] words) {
    switch (words[0]) {
      case "quietly" -> {
        execute(Arrays.copyOfRange(words, 1, words.length));
        lines.clear();
      }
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
    List<String> messages = packet.messages().stream().map(MessageFormatter::of).toList();
    write(seconds, from + ">" + to + " " + String.join("; ", messages));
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
    lines.add("%6.3f %s".formatted(seconds, what));
  }
}
