package io.discovery.dns.wire;

/**
 * A query that is being read. Each thread has one and uses it again and again. It reads the header,
 * the question and an OPT record, and skips all other records. Lengths in the message are checked
 * against the number of received bytes before they are used.
 */
public final class Query {
  /** Length of a message's header, in bytes. */
  public static final int HEADER = 12;

  /**
   * The longest query that is accepted, in bytes: a question and an OPT record need less than 400.
   */
  public static final int LONGEST = 4096;

  /** The result of reading. */
  public enum ParseResult {
    /** A question that can be answered. */
    QUESTION,
    /** Not a query. Answering it could cause an endless loop of answers. */
    NO_QUERY,
    /** Damaged, or without exactly one question (RFC 9619). */
    MALFORMED,
    /** An operation other than QUERY. */
    UNKNOWN_OPERATION,
    /** A version of EDNS other than 0. */
    UNKNOWN_EDNS
  }

  private static final int FLAG_RESPONSE = 0x8000;
  private static final int FLAG_RECURSION_DESIRED = 0x0100;
  private static final int FLAG_CHECKING_DISABLED = 0x0010;
  private static final int EDNS_FLAG_DNSSEC_OK = 0x8000;
  private static final int MAX_LABEL = WireName.MAX_LABEL;

  /** Type and class after a name. */
  private static final int TYPE_AND_CLASS = 4;

  /** Type, class, TTL and length of data after a record's owner. */
  private static final int RECORD_FIXED = 10;

  private final byte[] bytes = new byte[LONGEST];
  private final byte[] foldedName = new byte[WireName.MAX_NAME];
  private int length;
  private int flags;
  private int nameLength;
  private int nameHash;
  private int type;
  private int questionClass;
  private boolean edns;
  private int ednsSize;
  private int ednsVersion;
  private int ednsFlags;

  public byte[] bytes() {
    return bytes;
  }

  /** Reads the message of this length in {@link #bytes()}. */
  public ParseResult read(int messageLength) {
    length = messageLength;
    edns = false;
    ednsVersion = 0;
    ednsFlags = 0;
    nameLength = 0;

    if (length < HEADER) {
      return ParseResult.NO_QUERY;
    }
    flags = u16(2);
    if ((flags & FLAG_RESPONSE) != 0) {
      return ParseResult.NO_QUERY;
    }
    if ((flags & 0x7800) != 0) {
      return ParseResult.UNKNOWN_OPERATION;
    }
    if (u16(4) != 1 || !readQuestion() || !readRecords()) {
      return ParseResult.MALFORMED;
    }
    return ednsVersion == 0 ? ParseResult.QUESTION : ParseResult.UNKNOWN_EDNS;
  }

  private boolean readQuestion() {
    int at = HEADER;
    int hash = 0;
    boolean root = false;
    while (!root) {
      // A label's length. There is no earlier name that a compressed name could refer to.
      int labelLength = at < length ? bytes[at] & 0xFF : MAX_LABEL + 1;
      int labelEnd = at + 1 + labelLength;
      if (labelLength > MAX_LABEL || labelEnd > length || labelEnd - HEADER > WireName.MAX_NAME) {
        return false;
      }
      root = labelLength == 0;
      for (; at < labelEnd; at++) {
        byte b = WireName.fold(bytes[at]);
        foldedName[at - HEADER] = b;
        hash = 31 * hash + b;
      }
    }
    if (at + TYPE_AND_CLASS > length) {
      return false;
    }
    nameLength = at - HEADER;
    nameHash = hash;
    type = u16(at);
    questionClass = u16(at + 2);
    return true;
  }

  private boolean readRecords() {
    int before = u16(6) + u16(8);
    int additional = u16(10);
    int at = questionEnd();
    for (int i = 0; i < before + additional; i++) {
      int owner = at;
      at = skipName(at);
      if (at < 0 || at + RECORD_FIXED > length) {
        return false;
      }
      int next = at + RECORD_FIXED + u16(at + 8);
      if (next > length) {
        return false;
      }
      if (u16(at) == RecordType.OPT && i >= before) {
        if (edns || at != owner + 1) {
          return false;
        }
        edns = true;
        ednsSize = u16(at + 2);
        ednsVersion = bytes[at + 5] & 0xFF;
        ednsFlags = u16(at + 6);
      } else if (u16(at) == RecordType.TSIG && bytes[at + 4] < 0) {
        // Its TTL must be 0 (RFC 8945 §4.2). dnsjava would verify this one as if it were.
        return false;
      }
      at = next;
    }
    return true;
  }

  /** The end of a record's owner, or -1. */
  private int skipName(int from) {
    int at = from;
    while (at < length) {
      int label = bytes[at] & 0xFF;
      if (label >= 0xC0) {
        return at + 2;
      }
      if (label > MAX_LABEL) {
        return -1;
      }
      at += label + 1;
      if (label == 0) {
        return at;
      }
    }
    return -1;
  }

  public int questionEnd() {
    return HEADER + nameLength + TYPE_AND_CLASS;
  }

  /** The question's name in lower case, of {@link #nameLength()} bytes. */
  public byte[] foldedName() {
    return foldedName;
  }

  public int nameLength() {
    return nameLength;
  }

  /** Hash of name and type. */
  public int hash() {
    int hash = 31 * nameHash + type;
    return hash ^ (hash >>> 16);
  }

  public int type() {
    return type;
  }

  /** Whether the client asks for recursion. */
  public boolean recursionDesired() {
    return (flags & FLAG_RECURSION_DESIRED) != 0;
  }

  public int questionClass() {
    return questionClass;
  }

  public boolean edns() {
    return edns;
  }

  /** The longest datagram that the client accepts. */
  public int ednsSize() {
    return ednsSize;
  }

  /** Flags of the header that an answer repeats (RFC 1035 §4.1.1, RFC 4035 §3.1.6). */
  public int echoedFlags() {
    return flags & (0x7800 | FLAG_RECURSION_DESIRED | FLAG_CHECKING_DISABLED);
  }

  /** Flags of the OPT record that an answer repeats (RFC 3225 §3). */
  public int echoedEdnsFlags() {
    return ednsFlags & EDNS_FLAG_DNSSEC_OK;
  }

  private int u16(int at) {
    return ((bytes[at] & 0xFF) << 8) | (bytes[at + 1] & 0xFF);
  }
}
