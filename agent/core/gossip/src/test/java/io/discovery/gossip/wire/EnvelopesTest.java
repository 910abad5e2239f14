package io.discovery.gossip.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.discovery.gossip.message.Envelope;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class EnvelopesTest {
  /**
   * Payload that Consul 1.8.7 sent for {@code consul event -name=deploy -node=x -service=web v42}.
   */
  private static final String OF_CONSUL =
      "hqJJRNkkYmY4YTM0ODItM2Q1Mi04YmM3LWFlNTMtZjMyYjEyMGYyMTkyoW6mZGVwbG95om5moXihcMQDdjQyonNmo3dl"
          + "YqF2AQ==";

  @Test
  void anEnvelopeOfConsulIsDecoded() throws MalformedMessage {
    Envelope envelope = Envelopes.read(Base64.getDecoder().decode(OF_CONSUL));
    assertEquals("bf8a3482-3d52-8bc7-ae53-f32b120f2192", envelope.id());
    assertEquals("deploy", envelope.name());
    assertEquals("v42", new String(envelope.payload(), StandardCharsets.UTF_8));
    assertEquals("x", envelope.node());
    assertEquals("web", envelope.service());
    assertEquals("", envelope.tag());
  }

  @Test
  void anEncodedEnvelopeIsDecoded() throws MalformedMessage {
    Envelope envelope = new Envelope("id", "name", new byte[] {1, 2}, "a", "b", "c");
    Envelope again = Envelopes.read(Envelopes.write(envelope));
    assertArrayEquals(envelope.payload(), again.payload());
    assertEquals(new Envelope("id", "name", again.payload(), "a", "b", "c"), again);
  }

  @Test
  void otherBytesAreRefused() {
    assertThrows(MalformedMessage.class, () -> Envelopes.read(new byte[0]));
    assertThrows(MalformedMessage.class, () -> Envelopes.read(new byte[] {1}));
  }
}
