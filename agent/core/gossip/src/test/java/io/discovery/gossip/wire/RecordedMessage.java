package io.discovery.gossip.wire;

import io.discovery.gossip.keys.Key;
import io.discovery.gossip.keys.Keyring;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

/**
 * A message of a real Serf agent, from {@code recorded-serf-messages.txt}.
 *
 * @param stream whether it was sent on a stream; otherwise it was a packet
 * @param meaning text of each message in it, see {@link MessageText}
 */
record RecordedMessage(boolean stream, String title, byte[] bytes, List<String> meaning) {
  /** The keys of the encrypted messages. */
  static final Keyring KEYRING =
      new Keyring(
          List.of(
              new Key("hZ7ikeoNI3TiVxlHv/mfh8mr51gE1us/ixRNeBScgZw="),
              new Key("JcaPWJKNUGGG0b2RpTG5IpBwUVaLvwFvXDoQpQVSJqk=")));

  static List<RecordedMessage> all() {
    List<RecordedMessage> all = new ArrayList<>();
    for (String entry : text().split("\n\n= ", -1)) {
      if (!entry.startsWith("#")) {
        all.add(read(entry.lines().toList()));
      }
    }
    return all;
  }

  static RecordedMessage titled(String title) {
    return all().stream().filter(each -> each.title.equals(title)).findFirst().orElseThrow();
  }

  boolean encrypted() {
    return title.endsWith("encrypted");
  }

  Keyring keyring() {
    return encrypted() ? KEYRING : Keyring.NONE;
  }

  @Override
  public String toString() {
    return title;
  }

  private static RecordedMessage read(List<String> lines) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    List<String> meaning = new ArrayList<>();
    for (String line : lines.subList(1, lines.size())) {
      if (line.startsWith("- ")) {
        meaning.add(line.substring(2));
      } else {
        String hex = line.substring(0, line.indexOf('>')).replace(" ", "");
        bytes.writeBytes(HexFormat.of().parseHex(hex));
      }
    }
    String[] head = lines.getFirst().split(": ", 2);
    return new RecordedMessage(head[0].equals("stream"), head[1], bytes.toByteArray(), meaning);
  }

  private static String text() {
    try (InputStream text =
        RecordedMessage.class.getResourceAsStream("recorded-serf-messages.txt")) {
      return new String(Objects.requireNonNull(text).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
