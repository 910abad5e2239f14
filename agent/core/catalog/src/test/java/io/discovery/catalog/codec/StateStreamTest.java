package io.discovery.catalog.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.History;
import io.discovery.catalog.Parts;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class StateStreamTest {
  private static final int SEEDS = 100;
  private static final int COMMANDS = 120;

  private static byte[] encode(Snapshot view) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    StateStream.encode(view).forEachRemaining(bytes::writeBytes);
    return bytes.toByteArray();
  }

  private static StateStream.Decoder read(byte[] stream) {
    StateStream.Decoder decoder = new StateStream.Decoder(Parts.NONE);
    decoder.accept(stream, 0, stream.length);
    return decoder;
  }

  @Test
  void anUpdateGivesTheSameStateAsANewDecoder() {
    int updatedChecks = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      Topic topic = seed % 4 == 0 ? new Topic.OfNode("n1") : new Topic.OfService("web");
      History history = new History();
      for (int i = 0; i < COMMANDS; i++) {
        byte[] before = encode(TopicView.of(history.now(), topic));
        history.apply(History.random(random));
        byte[] after = encode(TopicView.of(history.now(), topic));
        StateStream.Decoder decoder = read(before);
        Snapshot old = decoder.finish();
        if (decoder.update(before, after)) {
          assertEquals(read(after).finish(), decoder.finish(), "seed " + seed);
          updatedChecks +=
              old.registry().nodes().equals(decoder.finish().registry().nodes()) ? 0 : 1;
        }
      }
    }
    assertTrue(updatedChecks > 10, "updated checks: " + updatedChecks);
  }

  @Test
  void aTruncatedStreamIsNoUpdate() {
    byte[] whole = encode(Snapshot.EMPTY);
    for (int length = 0; length < whole.length; length++) {
      assertFalse(read(whole).update(whole, Arrays.copyOf(whole, length)));
    }
  }
}
