package io.discovery.gossip.wire;

import io.discovery.gossip.message.Envelope;
import io.discovery.gossip.message.Limits;

/** Encodes the payload of a user event between Consul agents. */
public final class Envelopes {
  /** Version of the envelope. */
  public static final int VERSION = 1;

  private Envelopes() {}

  /** Returns the encoded envelope. */
  public static byte[] write(Envelope envelope) {
    return MessagePackWriter.write(to -> {
      to.map(7);
      to.text("ID").text(envelope.id());
      to.text("n").text(envelope.name());
      to.text("p").payload(envelope.payload());
      to.text("nf").text(envelope.node());
      to.text("sf").text(envelope.service());
      to.text("tf").text(envelope.tag());
      to.text("v").number(VERSION);
    });
  }

  /** Decodes an envelope. */
  public static Envelope read(byte[] payload) throws MalformedMessage {
    Fields fields = new Fields(payload, 0, payload.length);
    return new Envelope(
        fields.get("ID").text(Limits.EVENT_BYTES),
        fields.get("n").text(Limits.EVENT_BYTES),
        fields.get("p").raw(Limits.EVENT_BYTES),
        fields.get("nf").text(Limits.EVENT_BYTES),
        fields.get("sf").text(Limits.EVENT_BYTES),
        fields.get("tf").text(Limits.EVENT_BYTES));
  }
}
