package io.discovery.dns.wire;

/** Numbers of response codes (RFC 1035 §4.1.1, RFC 6891 §9). */
public final class ResponseCode {
  public static final int NOERROR = 0;
  public static final int FORMERR = 1;
  public static final int SERVFAIL = 2;
  public static final int NXDOMAIN = 3;
  public static final int NOTIMP = 4;
  public static final int REFUSED = 5;
  public static final int NOTAUTH = 9;

  /** Does not fit into the header's four bits; the upper bits are in the OPT record. */
  public static final int BADVERS = 16;

  private ResponseCode() {}
}
