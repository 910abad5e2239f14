package io.discovery.dns.wire;

/**
 * Numbers of record types (RFC 1035 §3.2.2 and its successors). A question may contain any other.
 *
 * <p>A new type needs its number here, its encoding in {@link RecordData}, and a case in {@code
 * NodeAnswers} or {@code ServiceAnswers}.
 */
public final class RecordType {
  public static final int A = 1;
  public static final int NS = 2;
  public static final int CNAME = 5;
  public static final int SOA = 6;
  public static final int PTR = 12;
  public static final int TXT = 16;
  public static final int AAAA = 28;
  public static final int SRV = 33;
  public static final int OPT = 41;
  public static final int TSIG = 250;
  public static final int IXFR = 251;
  public static final int AXFR = 252;
  public static final int ANY = 255;

  private RecordType() {}

  /** Whether a question of the first type is answered with records of the second. */
  public static boolean matches(int questionType, int recordType) {
    return questionType == recordType || questionType == ANY;
  }
}
