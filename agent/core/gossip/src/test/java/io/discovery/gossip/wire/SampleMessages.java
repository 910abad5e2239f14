package io.discovery.gossip.wire;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Valid messages from which invalid ones are created. */
final class SampleMessages {
  private SampleMessages() {}

  /** Writes each message to a file of its own, for Jazzer. */
  public static void main(String[] directory) throws MalformedMessage, IOException {
    int number = 0;
    for (byte[] seed : all()) {
      Files.write(Path.of(directory[0], "seed-" + number++), seed);
    }
  }

  /** Returns all samples. Encrypted and compressed ones are also included as plain messages. */
  static List<byte[]> all() throws MalformedMessage {
    List<byte[]> all = new ArrayList<>();
    for (RecordedMessage recorded : RecordedMessage.all()) {
      byte[] bytes = recorded.bytes();
      all.add(bytes);
      if (recorded.encrypted() && !recorded.stream()) {
        all.add(Encryption.decrypt(bytes, 0, bytes.length, new byte[0], recorded.keyring()));
      }
      if (!recorded.encrypted()) {
        all.add(Packets.plain(bytes));
      }
    }
    return all;
  }
}
