package io.discovery.dns;

/**
 * Numbers of record types (RFC 1035 §3.2.2 and its successors). A question may contain any other.
 *
 * <p>A new type needs its number here, its encoding in {@link RecordData}, and a case in {@link
 * NodeAnswers} or {@link ServiceAnswers}.
 */
final class RecordType {
  static final int A = 1;
  static final int NS = 2;
  static final int CNAME = 5;
  static final int SOA = 6;
  static final int PTR = 12;
  static final int TXT = 16;
  static final int AAAA = 28;
  static final int SRV = 33;
  static final int OPT = 41;
  static final int TSIG = 250;
  static final int IXFR = 251;
  static final int AXFR = 252;
  static final int ANY = 255;

  private RecordType() {}

  /** Whether a question of the first type is answered with records of the second. */
  static boolean matches(int questionType, int recordType) {
    return questionType == recordType || questionType == ANY;
  }
}
