package io.discovery.dns;

import io.discovery.dns.wire.Query;
import io.discovery.dns.wire.RecordType;

/**
 * A message that is being written. Each thread has one and uses it again and again (RFC 1035 §4.1).
 *
 * <p>The first twelve bytes are the header. It is written last, when the counts are known.
 */
final class Message {
  private static final int FLAG_RESPONSE = 0x8000;
  private static final int FLAG_AUTHORITATIVE = 0x0400;
  static final int FLAG_TRUNCATED = 0x0200;
  private static final int FLAG_RECURSION_AVAILABLE = 0x0080;

  /** Length of an OPT record without options, in bytes. */
  private static final int OPT_LENGTH = 11;

  /** The position of the scope in the client subnet option, in bytes. */
  private static final int SCOPE_AT = 7;

  final byte[] bytes;
  int end;
  int answerRecords;
  int authorityRecords;
  int additionalRecords;
  boolean truncated;
  private final int always;
  private int limit;

  /**
   * @param recursion whether queries for other names are forwarded
   */
  Message(int longest, boolean recursion) {
    bytes = new byte[longest];
    always = FLAG_RESPONSE | (recursion ? FLAG_RECURSION_AVAILABLE : 0);
  }

  /** Begins a message with the question of the query, if it has one. */
  void begin(Query query, int longest) {
    end = query.hasQuestion() ? query.questionEnd() : Query.HEADER;
    System.arraycopy(query.bytes(), Query.HEADER, bytes, Query.HEADER, end - Query.HEADER);
    limit = longest;
    answerRecords = 0;
    authorityRecords = 0;
    additionalRecords = 0;
    truncated = false;
  }

  /** Copies a group of records if there is space for all of them. */
  boolean append(Section section, int group) {
    int length = section.length(group);
    if (end + length > limit) {
      return false;
    }
    section.copy(group, bytes, end);
    end += length;
    return true;
  }

  /** The length of the OPT record in the answer to a query, in bytes; 0 if it has none. */
  static int optLength(Query query) {
    return query.edns() ? OPT_LENGTH + query.subnetLength() : 0;
  }

  /**
   * Appends the OPT record (RFC 6891 §6.1.2), for which space was reserved beyond the limit.
   *
   * @param forSubnet whether caches may use the answer only for the client's subnet (RFC 7871)
   */
  void appendOpt(Query query, int code, boolean forSubnet) {
    bytes[end] = 0;
    u16(end + 1, RecordType.OPT);
    u16(end + 3, DnsResponder.MAX_UDP);
    bytes[end + 5] = (byte) (code >>> 4);
    bytes[end + 6] = 0;
    u16(end + 7, query.echoedEdnsFlags());
    u16(end + 9, query.subnetLength());
    end += OPT_LENGTH;
    if (query.subnetLength() > 0) {
      System.arraycopy(query.bytes(), query.subnetAt(), bytes, end, query.subnetLength());
      bytes[end + SCOPE_AT] = forSubnet ? bytes[end + SCOPE_AT - 1] : 0;
      end += query.subnetLength();
    }
    additionalRecords++;
  }

  /** Writes the header, which completes the message. */
  void finish(Query query, int code, boolean authoritative) {
    bytes[0] = query.bytes()[0];
    bytes[1] = query.bytes()[1];
    u16(
        2,
        always
            | query.echoedFlags()
            | (authoritative ? FLAG_AUTHORITATIVE : 0)
            | (truncated ? FLAG_TRUNCATED : 0)
            | (code & 0xF));
    u16(4, query.hasQuestion() ? 1 : 0);
    u16(6, answerRecords);
    u16(8, authorityRecords);
    u16(10, additionalRecords);
  }

  private void u16(int at, int value) {
    bytes[at] = (byte) (value >>> 8);
    bytes[at + 1] = (byte) value;
  }
}
