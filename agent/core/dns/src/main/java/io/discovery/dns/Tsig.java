package io.discovery.dns;

import io.discovery.dns.wire.RecordType;
import io.discovery.dns.wire.WireName;
import io.discovery.dns.wire.WireWriter;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;

/**
 * The signature of one message: a TSIG record (RFC 8945 §4.2).
 *
 * @param key the name of the key
 * @param seconds time of signing, since the epoch
 * @param fudge how far the clocks may differ, in seconds
 * @param id of the message when it was signed
 * @param other the server's time in an error {@link #BADTIME}; else empty
 */
record Tsig(
    WireName key,
    WireName algorithm,
    long seconds,
    int fudge,
    byte[] mac,
    int id,
    int error,
    byte[] other) {
  static final int BADSIG = 16;
  static final int BADKEY = 17;
  static final int BADTIME = 18;
  static final int BADTRUNC = 22;

  static final byte[] NONE = {};

  /** The value that RFC 8945 §10 recommends. */
  static final int FUDGE_SECONDS = 300;

  private static final int CLASS_ANY = 255;

  /** The position of the number of additional records in the header. */
  private static final int ADDITIONAL_COUNT = 10;

  /** Reads the record that begins at this position and ends the message; null if it is damaged. */
  static @Nullable Tsig read(byte[] message, int at) {
    ByteBuffer in = ByteBuffer.wrap(message).position(at);
    try {
      WireName key = WireName.read(in);
      boolean header =
          u16(in) == RecordType.TSIG
              && u16(in) == CLASS_ANY
              && in.getInt() == 0
              && u16(in) == in.remaining();
      WireName algorithm = header ? WireName.read(in) : null;
      if (key == null || algorithm == null) {
        return null;
      }
      long seconds = ((long) u16(in) << Integer.SIZE) | Integer.toUnsignedLong(in.getInt());
      Tsig read =
          new Tsig(key, algorithm, seconds, u16(in), counted(in), u16(in), u16(in), counted(in));
      return in.hasRemaining() ? null : read;
    } catch (BufferUnderflowException e) {
      return null;
    }
  }

  private static int u16(ByteBuffer in) {
    return Short.toUnsignedInt(in.getShort());
  }

  private static byte[] counted(ByteBuffer in) {
    byte[] bytes = new byte[Math.min(u16(in), in.remaining() + 1)];
    in.get(bytes);
    return bytes;
  }

  /**
   * Verifies the signature of a request, in the order of RFC 8945 §5.2.
   *
   * @param at the position of this record in the request
   * @return 0, or the error
   */
  int verify(TsigKey secret, byte[] request, int at, long nowSeconds) {
    byte[] unsigned = Arrays.copyOf(request, at);
    ByteBuffer header = ByteBuffer.wrap(unsigned).putShort(0, (short) id);
    header.putShort(ADDITIONAL_COUNT, (short) (header.getShort(ADDITIONAL_COUNT) - 1));
    byte[] expected = digest(secret, NONE, unsigned, /* first= */ true);
    boolean possible = mac.length <= expected.length && mac.length >= expected.length / 2;
    if (!possible || !MessageDigest.isEqual(mac, Arrays.copyOf(expected, mac.length))) {
      return BADSIG;
    }
    if (Math.abs(nowSeconds - seconds) > fudge) {
      return BADTIME;
    }
    return mac.length < expected.length ? BADTRUNC : 0;
  }

  /**
   * This record with the MAC of a message.
   *
   * @param previous the MAC of the request, or of the previous message of a transfer; or empty
   * @param first false for the later messages of a transfer (RFC 8945 §5.3.1)
   */
  Tsig signing(TsigKey secret, byte[] previous, byte[] message, boolean first) {
    byte[] digest = digest(secret, previous, message, first);
    return new Tsig(key, algorithm, seconds, fudge, digest, id, error, other);
  }

  /** RFC 8945 §4.3. */
  private byte[] digest(TsigKey secret, byte[] previous, byte[] message, boolean first) {
    WireWriter out = new WireWriter(key);
    if (previous.length > 0) {
      writeCounted(out, previous);
    }
    out.bytes(message);
    if (first) {
      out.name(key.folded());
      out.u16(CLASS_ANY);
      out.u32(0);
      out.name(algorithm.folded());
    }
    out.bytes(time(seconds));
    out.u16(fudge);
    if (first) {
      out.u16(error);
      writeCounted(out, other);
    }
    Mac hmac = secret.newMac();
    return hmac.doFinal(out.toBytes());
  }

  /** The message with this record as its last one. */
  byte[] appendTo(byte[] message) {
    WireWriter data = new WireWriter(key);
    data.name(algorithm);
    data.bytes(time(seconds));
    data.u16(fudge);
    writeCounted(data, mac);
    data.u16(id);
    data.u16(error);
    writeCounted(data, other);
    WireWriter out = new WireWriter(key);
    out.bytes(message);
    out.name(key);
    out.u16(RecordType.TSIG);
    out.u16(CLASS_ANY);
    out.u32(0);
    writeCounted(out, data.toBytes());
    byte[] signed = out.toBytes();
    ByteBuffer header = ByteBuffer.wrap(signed);
    header.putShort(ADDITIONAL_COUNT, (short) (header.getShort(ADDITIONAL_COUNT) + 1));
    return signed;
  }

  /** A time in 48 bits. */
  static byte[] time(long seconds) {
    byte[] all = ByteBuffer.allocate(Long.BYTES).putLong(seconds).array();
    return Arrays.copyOfRange(all, Short.BYTES, Long.BYTES);
  }

  private static void writeCounted(WireWriter out, byte[] bytes) {
    out.u16(bytes.length);
    out.bytes(bytes);
  }
}
