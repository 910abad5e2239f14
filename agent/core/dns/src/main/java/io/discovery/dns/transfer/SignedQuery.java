package io.discovery.dns.transfer;

import io.discovery.dns.DnsResponder;
import io.discovery.dns.Transport;
import io.discovery.dns.wire.Query;
import io.discovery.dns.wire.ResponseCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.Message;
import org.xbill.DNS.Section;

/**
 * An ordinary query with a TSIG record (RFC 8945). It is answered like the same query without that
 * record, and the answer is then signed. Immutable.
 */
public final class SignedQuery {
  private static final int ADDITIONAL_COUNT_AT = 10;

  private final byte[] unsigned;
  private final int longest;

  /** Null if the record is damaged. */
  private final @Nullable RequestSignature signature;

  /**
   * Verifies a query.
   *
   * @param message for which the responder has returned {@link DnsResponder#SIGNED}
   * @param nowSeconds since the epoch
   */
  public SignedQuery(byte[] message, Transport transport, List<TsigKey> keys, long nowSeconds) {
    Query query = new Query();
    System.arraycopy(message, 0, query.bytes(), 0, message.length);
    query.read(message.length);
    unsigned = withAdditional(Arrays.copyOf(message, query.signatureAt()), -1);
    longest = transport == Transport.TCP ? DnsResponder.MAX_TCP : DnsResponder.longestUdp(query);
    signature = verify(message, keys, nowSeconds);
  }

  private static @Nullable RequestSignature verify(
      byte[] message, List<TsigKey> keys, long nowSeconds) {
    try {
      return RequestSignature.verify(new Message(message), message, keys, nowSeconds);
    } catch (IOException | RuntimeException e) {
      // The library also reports invalid data of a record with unchecked exceptions.
      return null;
    }
  }

  /** The query without its TSIG record. */
  public byte[] unsigned() {
    return unsigned.clone();
  }

  /** Why the query is refused, with the remedy; empty if it is not. */
  public String refusal() {
    return signature == null
        ? "a record of the query is damaged; check the client"
        : signature.refusal();
  }

  /** The response code of a {@link #refusal}. */
  public int refusalCode() {
    return signature == null ? ResponseCode.FORMERR : ResponseCode.NOTAUTH;
  }

  /** Whether the key may be one that the client shares with another name server. */
  public boolean hasUnknownKey() {
    return signature != null && signature.key() == null;
  }

  /**
   * Returns the answer with its TSIG record.
   *
   * @param truncated sent instead of an answer that has no space for the record (§5.3)
   */
  public byte[] sign(byte[] answer, byte[] truncated, long nowSeconds) {
    if (signature == null) {
      return answer;
    }
    byte[] signed = signed(answer, signature, nowSeconds);
    if (signed.length > longest) {
      signed = signed(truncated, signature, nowSeconds);
    }
    // Only with very long names of question and key; the client then uses TCP.
    return signed.length > longest ? truncated : signed;
  }

  private static byte[] signed(byte[] answer, RequestSignature signature, long nowSeconds) {
    byte[] record = signature.of(answer, nowSeconds).toWire(Section.ADDITIONAL);
    return withAdditional(
        ByteBuffer.allocate(answer.length + record.length).put(answer).put(record).array(), 1);
  }

  private static byte[] withAdditional(byte[] message, int more) {
    ByteBuffer header = ByteBuffer.wrap(message);
    header.putShort(ADDITIONAL_COUNT_AT, (short) (header.getShort(ADDITIONAL_COUNT_AT) + more));
    return message;
  }
}
