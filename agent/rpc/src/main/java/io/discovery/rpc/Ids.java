package io.discovery.rpc;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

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

  /** Encodes the id of a cluster; empty if there is none yet. */
  public static ByteString encodeCluster(@Nullable UUID id) {
    return id == null ? ByteString.EMPTY : encode(id);
  }

  /** Like {@link #decode}, but returns null if there is no cluster yet. */
  public static @Nullable UUID decodeCluster(ByteString bytes) {
    return bytes.isEmpty() ? null : decode(bytes);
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
