package io.discovery.dns.wire;

import java.net.InetAddress;
import java.net.UnknownHostException;
import org.jspecify.annotations.Nullable;

/**
 * A query that is being read. Each thread has one and uses it again and again. It reads the header,
 * the question and an OPT record, finds a TSIG record, and skips all others. Lengths in the message
 * are checked against the number of received bytes before they are used.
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

  private static final int CLASS_ANY = 255;

  /** The code of the client subnet option (RFC 7871 §6). */
  private static final int CLIENT_SUBNET = 8;

  /** Code and length of an option. */
  private static final int OPTION_FIXED = 4;

  /** Code, length, family and two lengths of prefixes before the address of a subnet. */
  private static final int SUBNET_FIXED = 8;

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
  private int subnetAt;
  private int subnetLength;
  private int signatureAt;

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
    subnetLength = 0;
    signatureAt = 0;

    if (length < HEADER) {
      return ParseResult.NO_QUERY;
    }
    flags = u16(2);
    if ((flags & FLAG_RESPONSE) != 0) {
      return ParseResult.NO_QUERY;
    }
    // Also a query that is refused is read, because the answer repeats its question and its OPT.
    int questions = u16(4);
    int records = questions != 1 ? skipQuestions(questions) : readQuestion() ? questionEnd() : -1;
    boolean intact = records >= 0 && readRecords(records);
    if ((flags & 0x7800) != 0) {
      return ParseResult.UNKNOWN_OPERATION;
    }
    if (questions != 1 || !intact) {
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

  /** The end of the questions, or -1. */
  private int skipQuestions(int count) {
    int at = HEADER;
    for (int i = 0; i < count && at >= 0; i++) {
      int end = skipName(at);
      at = end < 0 ? -1 : end + TYPE_AND_CLASS;
    }
    return at;
  }

  private boolean readRecords(int from) {
    int before = u16(6) + u16(8);
    int additional = u16(10);
    int at = from;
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
        boolean valid = !edns && at == owner + 1;
        edns = true;
        if (!valid) {
          return false;
        }
        ednsSize = u16(at + 2);
        ednsVersion = bytes[at + 5] & 0xFF;
        ednsFlags = u16(at + 6);
        readOptions(at + RECORD_FIXED, next);
      } else if (u16(at) == RecordType.TSIG) {
        // RFC 8945 §4.2, §5.2. dnsjava would verify a TTL with its highest bit set as if it were 0.
        boolean last = i >= before && i == before + additional - 1;
        if (!last || u16(at + 2) != CLASS_ANY || bytes[at + 4] < 0) {
          return false;
        }
        signatureAt = owner;
      }
      at = next;
    }
    return true;
  }

  /** Finds the client subnet. A damaged one is ignored, like all other options. */
  private void readOptions(int from, int end) {
    for (int at = from; ednsVersion == 0 && at + SUBNET_FIXED <= end; ) {
      int size = OPTION_FIXED + u16(at + 2);
      int prefix = bytes[at + 6] & 0xFF;
      if (u16(at) == CLIENT_SUBNET
          && at + size <= end
          && size == SUBNET_FIXED + Math.ceilDiv(prefix, Byte.SIZE)
          && prefix <= addressBytes(at) * Byte.SIZE) {
        subnetAt = at;
        subnetLength = size;
      }
      at += size;
    }
  }

  /** The length of an address in the family of a client subnet option; -1 if it is unknown. */
  private int addressBytes(int option) {
    return switch (u16(option + OPTION_FIXED)) {
      case 1 -> 4;
      case 2 -> 16;
      default -> -1;
    };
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

  /** Whether the query has exactly one question, which is intact. */
  public boolean hasQuestion() {
    return nameLength > 0;
  }

  /** The position of the TSIG record; 0 if there is none. */
  public int signatureAt() {
    return signatureAt;
  }

  /** The position of the client subnet option, if its {@link #subnetLength} is not 0. */
  public int subnetAt() {
    return subnetAt;
  }

  /** The length of the whole client subnet option, in bytes; 0 if there is none. */
  public int subnetLength() {
    return subnetLength;
  }

  /** The address for which a resolver asks; null if the query does not tell it. */
  public @Nullable InetAddress subnet() {
    if (subnetLength <= SUBNET_FIXED) {
      return null;
    }
    byte[] address = new byte[addressBytes(subnetAt)];
    System.arraycopy(bytes, subnetAt + SUBNET_FIXED, address, 0, subnetLength - SUBNET_FIXED);
    try {
      return InetAddress.getByAddress(address);
    } catch (UnknownHostException e) {
      throw new IllegalStateException(e); // only for a wrong length
    }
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
