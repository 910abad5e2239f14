package io.discovery.rpc;

import com.google.protobuf.InvalidProtocolBufferException;

/** Parses the bodies of calls and replies. */
public final class Wire {
  /** The {@code parseFrom} of a message. */
  public interface Parser<T> {
    T parse(byte[] bytes) throws InvalidProtocolBufferException;
  }

  private Wire() {}

  /**
   * Parses a message.
   *
   * @param what its name in the exception
   * @throws IllegalArgumentException if the bytes are invalid
   */
  public static <T> T parse(String what, Parser<T> parser, byte[] bytes) {
    try {
      return parser.parse(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("invalid " + what + ": " + e.getMessage(), e);
    }
  }
}
