package io.discovery.federation;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Seeded edits of a stream of records. */
class EncodedTopicTest {
  private static final int MAX_BYTES = 1 << 16;
  private final Random random = new Random(1);
  private final List<byte[]> records =
      new ArrayList<>(Stream.generate(this::record).limit(200).toList());

  /** Some are empty, and so equal. */
  private byte[] record() {
    byte[] content = new byte[random.nextInt(60)];
    random.nextBytes(content);
    return ByteBuffer.allocate(Integer.BYTES + content.length)
        .putInt(content.length)
        .put(content)
        .array();
  }

  private byte[] edited() {
    byte[] removed = records.remove(random.nextInt(records.size()));
    records.add(random.nextInt(records.size() + 1), random.nextBoolean() ? removed : record());
    ByteArrayOutputStream stream = new ByteArrayOutputStream();
    records.forEach(stream::writeBytes);
    return stream.toByteArray();
  }

  private static EncodedTopic follow(EncodedTopic subscriber, EncodedTopic publisher) {
    byte[] difference = Objects.requireNonNull(publisher.since(subscriber.checksum()));
    EncodedTopic result = Objects.requireNonNull(subscriber.patched(difference, MAX_BYTES));
    assertArrayEquals(publisher.bytes(), result.bytes());
    return result;
  }

  @Test
  void differencesGiveThePublishersContent_alsoThroughARelay() {
    EncodedTopic publisher = EncodedTopic.of(edited());
    EncodedTopic relay = publisher;
    EncodedTopic subscriber = publisher;
    for (int change = 1; change <= 2_000; change++) {
      publisher = publisher.next(edited());
      relay = change % 2 == 0 ? follow(relay, publisher) : relay;
      subscriber = change % 6 == 0 ? follow(subscriber, relay) : subscriber;
    }
  }

  @Test
  void aDamagedDifferenceNeverGivesAnotherContent() {
    EncodedTopic old = EncodedTopic.of(edited());
    EncodedTopic next = old.next(edited());
    byte[] difference = Objects.requireNonNull(next.since(old.checksum()));
    assertNull(old.patched(difference, next.bytes().length - 1));
    for (int at = 0; at < difference.length; at++) {
      assertNull(old.patched(Arrays.copyOf(difference, at), MAX_BYTES));
      byte[] damaged = difference.clone();
      damaged[at] = (byte) ~damaged[at];
      EncodedTopic result = old.patched(damaged, MAX_BYTES);
      assertArrayEquals(next.bytes(), (result == null ? next : result).bytes());
    }
  }
}
