package io.discovery.dns.transfer;

import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.TSIGRecord;

/**
 * The verified TSIG record of a request (RFC 8945 §5.2), which signs the answer (§5.3).
 *
 * @param key null if it is unknown
 * @param error NOERROR, or the error for the TSIG record of the answer
 */
record RequestSignature(TSIGRecord request, @Nullable TsigKey key, int error) {
  /**
   * Verifies a query that has a TSIG record.
   *
   * @param wire the bytes of the query
   */
  static RequestSignature verify(Message query, byte[] wire, List<TsigKey> keys, long nowSeconds) {
    TSIGRecord request = query.getTSIG();
    TsigKey key = keys.stream().filter(each -> each.isNamedBy(request)).findFirst().orElse(null);
    if (key == null) {
      return new RequestSignature(request, null, Rcode.BADKEY);
    }
    int error = key.at(nowSeconds).verify(query, wire, null);
    boolean truncated = error == Rcode.NOERROR && key.isTruncated(request);
    return new RequestSignature(request, key, truncated ? Rcode.BADTRUNC : error);
  }

  /** Why the request is refused, with the remedy; empty if it is not. */
  String refusal() {
    return switch (error) {
      case Rcode.NOERROR -> "";
      case Rcode.BADKEY ->
          "the TSIG key is unknown; compare the client's key with key_name and key_algorithm in"
              + " zone_transfer.secondaries";
      case Rcode.BADSIG ->
          "the TSIG signature is wrong; compare the client's secret with key_secret in"
              + " zone_transfer.secondaries";
      case Rcode.BADTIME ->
          "the client's clock differs from that of this server; synchronize both clocks";
      default -> "the TSIG signature is truncated; use a key without truncation";
    };
  }

  /** Returns what adds the TSIG record to each message of an answer, in their order. */
  Consumer<Message> signer(long nowSeconds) {
    if (key != null && error == Rcode.NOERROR) {
      return new TSIG.StreamGenerator(key.at(nowSeconds), request)::generate;
    }
    return message -> message.addRecord(of(message.toWire(), nowSeconds), Section.ADDITIONAL);
  }

  /** The TSIG record for an answer of one message. */
  TSIGRecord of(byte[] answer, long nowSeconds) {
    if (key != null) {
      int id = Byte.toUnsignedInt(answer[0]) << Byte.SIZE | Byte.toUnsignedInt(answer[1]);
      // The library writes the original id of a forwarded query into the bytes.
      return key.at(nowSeconds).generate(new Message(id), answer.clone(), error, request);
    }
    // The record only reports the error, without a signature.
    return new TSIGRecord(
        request.getName(),
        DClass.ANY,
        0,
        request.getAlgorithm(),
        Instant.ofEpochSecond(nowSeconds),
        TSIG.FUDGE,
        new byte[0],
        request.getOriginalID(),
        error,
        null);
  }
}
