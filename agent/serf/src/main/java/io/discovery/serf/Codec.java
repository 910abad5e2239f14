package io.discovery.serf;

import io.discovery.catalog.GossipKeys;
import io.discovery.catalog.values.Sha256;
import io.discovery.gossip.Output;
import io.discovery.gossip.keys.Key;
import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.StreamMessage;
import io.discovery.gossip.wire.MalformedMessage;
import io.discovery.gossip.wire.Packets;
import io.discovery.gossip.wire.StreamMessageReader;
import io.discovery.gossip.wire.StreamMessageWriter;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/** Encodes and decodes messages with the current keys. Only the gossip thread uses it. */
final class Codec {
  private final SecureRandom random = new SecureRandom();
  private boolean verifyIncoming;
  private boolean verifyOutgoing;
  private boolean managed;
  private Keyring keyring;

  /**
   * @param verifyIncoming whether unencrypted messages are dropped if there are keys
   * @param verifyOutgoing whether this member encrypts its messages if there are keys
   */
  Codec(Keyring keyring, boolean verifyIncoming, boolean verifyOutgoing) {
    this.keyring = keyring;
    this.verifyIncoming = verifyIncoming;
    this.verifyOutgoing = verifyOutgoing;
  }

  /** Replaces the keys. */
  void use(Keyring now) {
    keyring = now;
  }

  /** Replaces the keys by those that the servers manage. */
  void use(GossipKeys keys) {
    managed = true;
    keyring =
        new Keyring(
            Stream.of(keys.primary(), keys.secondary())
                .filter(each -> !each.isEmpty())
                .distinct()
                .map(Key::new)
                .toList());
    verifyIncoming = !keys.accepts("");
    verifyOutgoing = !keys.primary().isEmpty();
  }

  boolean isManaged() {
    return managed;
  }

  /** Whether only holders of a key can send a message that is decoded. */
  boolean requiresKey() {
    return verifyIncoming && keyring.encrypts();
  }

  /**
   * Returns the keys for the core. It gets only fingerprints of managed keys, because it lists its
   * keys to every member, also to a revoked one that still has the old key.
   */
  Keyring keyring() {
    return managed
        ? new Keyring(keyring.keys().stream().map(Codec::fingerprint).toList())
        : keyring;
  }

  private static Key fingerprint(Key key) {
    return new Key(Base64.getEncoder().encodeToString(Sha256.of(key.bytes())));
  }

  byte[] encode(Output.Packet packet) {
    return Packets.pack(packet.messages(), packet.checksum(), outgoing(), nonce());
  }

  List<Message> decode(ByteBuffer packet) throws MalformedMessage {
    byte[] bytes = new byte[packet.remaining()];
    packet.get(bytes);
    return Packets.unpack(bytes, keyring, verifyIncoming);
  }

  byte[] encode(StreamMessage message) {
    return StreamMessageWriter.encode(message, outgoing(), nonce());
  }

  /** Returns a reader for one stream. */
  StreamMessageReader reader() {
    return new StreamMessageReader(keyring, verifyIncoming);
  }

  private Keyring outgoing() {
    return verifyOutgoing ? keyring : Keyring.NONE;
  }

  private byte[] nonce() {
    byte[] nonce = new byte[Packets.NONCE_BYTES];
    if (outgoing().encrypts()) {
      random.nextBytes(nonce);
    }
    return nonce;
  }
}
