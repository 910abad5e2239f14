package io.discovery.gossip.wire;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32;

/** Creates invalid messages from valid ones. */
final class Mutations {
  /** Format bytes of values with a length, and lengths. */
  private static final int[] SPECIAL_BYTES = {
    0x00, 0x7f, 0x80, 0x8f, 0x90, 0x9f, 0xa0, 0xbf, 0xc0, 0xc1, 0xc4, 0xc6, 0xc9, 0xcf, 0xd3, 0xd9,
    0xda, 0xdb, 0xdc, 0xdd, 0xde, 0xdf, 0xff
  };

  private final List<byte[]> samples;
  private final Random random;

  Mutations(List<byte[]> samples, long seed) {
    this.samples = samples;
    random = new Random(seed);
  }

  byte[] next() {
    byte[] bytes = sample().clone();
    for (int times = 1 + random.nextInt(4); times > 0; times--) {
      bytes = mutate(bytes);
    }
    return switch (random.nextInt(8)) {
      case 0 -> Compression.pack(bytes);
      case 1 -> withChecksum(bytes);
      default -> bytes;
    };
  }

  private byte[] mutate(byte[] bytes) {
    if (bytes.length == 0) {
      return sample();
    }
    int at = random.nextInt(bytes.length);
    int end = at + random.nextInt(Math.min(40, bytes.length - at) + 1);
    switch (random.nextInt(7)) {
      case 0 -> bytes[at] ^= (byte) (1 << random.nextInt(8));
      case 1 -> bytes[at] = (byte) SPECIAL_BYTES[random.nextInt(SPECIAL_BYTES.length)];
      case 2 ->
          Arrays.fill(bytes, at, end, (byte) SPECIAL_BYTES[random.nextInt(SPECIAL_BYTES.length)]);
      case 3 -> {
        return Arrays.copyOf(bytes, at);
      }
      case 4 -> {
        return concatenate(Arrays.copyOf(bytes, at), Arrays.copyOfRange(bytes, end, bytes.length));
      }
      case 5 -> {
        return concatenate(Arrays.copyOf(bytes, end), Arrays.copyOfRange(bytes, at, bytes.length));
      }
      default -> {
        byte[] other = sample();
        int from = random.nextInt(other.length);
        return concatenate(Arrays.copyOf(bytes, at), Arrays.copyOfRange(other, from, other.length));
      }
    }
    return bytes;
  }

  private byte[] sample() {
    return samples.get(random.nextInt(samples.size()));
  }

  private static byte[] withChecksum(byte[] bytes) {
    CRC32 checksum = new CRC32();
    checksum.update(bytes);
    return ByteBuffer.allocate(Overhead.CHECKSUM + bytes.length)
        .put((byte) MessageType.CHECKSUM)
        .putInt((int) checksum.getValue())
        .put(bytes)
        .array();
  }

  private static byte[] concatenate(byte[] first, byte[] second) {
    byte[] all = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, all, first.length, second.length);
    return all;
  }
}
