package io.discovery.rpc;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.UUID;

/** Encodes the ids of servers and clusters in frames, as 16 bytes. */
public final class Ids {
  private static final int BYTES = 2 * Long.BYTES;

  private Ids() {}

  /** Encodes an id. */
  public static ByteString encode(UUID id) {
    ByteBuffer b = ByteBuffer.allocate(BYTES);
    b.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
    return ByteString.copyFrom(b.flip());
  }

  /**
   * Decodes an id.
   *
   * @throws IllegalArgumentException if the length is wrong
   */
  public static UUID decode(ByteString bytes) {
    if (bytes.size() != BYTES) {
      throw new IllegalArgumentException("an id has " + bytes.size() + " bytes");
    }
    ByteBuffer b = bytes.asReadOnlyByteBuffer();
    return new UUID(b.getLong(), b.getLong());
  }
}
