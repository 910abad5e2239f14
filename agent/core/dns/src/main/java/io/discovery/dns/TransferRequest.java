package io.discovery.dns;

import io.discovery.catalog.Registry;
import io.discovery.dns.wire.Query;
import io.discovery.dns.wire.RecordData;
import io.discovery.dns.wire.RecordType;
import io.discovery.dns.wire.ResourceRecord;
import io.discovery.dns.wire.ResponseCode;
import io.discovery.dns.wire.WireName;
import io.discovery.dns.wire.WireWriter;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A query of a secondary server, and the messages that answer it. It is answered once, by one
 * thread at a time.
 */
public final class TransferRequest {
  /**
   * No record begins after this position of a message, in bytes, so that a pointer reaches every
   * owner.
   */
  private static final int FULL = 0x3FFF;

  private final DnsSettings dns;
  private final TransferSettings settings;
  private final Zone zone;
  private final Query query;
  private final Transport transport;

  private int code = ResponseCode.NOERROR;
  private String refusal = "";

  /** The signature of the next message without its MAC; null if the request has none. */
  private @Nullable Tsig signature;

  private @Nullable TsigKey key;
  private byte[] previousMac = Tsig.NONE;
  private boolean first = true;

  /** The answer section of the next message. */
  private WireWriter records;

  private int count;
  private @Nullable WireName lastOwner;
  private int lastOwnerAt;

  TransferRequest(
      DnsSettings dns, TransferSettings settings, Zone zone, Query query, Transport transport) {
    this.dns = dns;
    this.settings = settings;
    this.zone = zone;
    this.query = query;
    this.transport = transport;
    records = new WireWriter(zone.apex());
    if (query.type() == RecordType.AXFR && transport == Transport.UDP) {
      refuse(ResponseCode.NOTIMP, "AXFR needs TCP; check the client");
    } else if (query.type() == RecordType.IXFR && query.clientSerial() < 0) {
      refuse(ResponseCode.FORMERR, "IXFR needs the SOA record of the client; check the client");
    }
  }

  void refuse(int responseCode, String why) {
    code = responseCode;
    refusal = why;
  }

  /** Prepares the signatures of the answer (RFC 8945 §5.3). */
  void signed(Tsig request, @Nullable TsigKey secret, int error, long nowSeconds) {
    boolean late = error == Tsig.BADTIME;
    key = error == Tsig.BADSIG ? null : secret;
    previousMac = request.mac();
    signature =
        new Tsig(
            request.key(),
            request.algorithm(),
            late ? request.seconds() : nowSeconds,
            Tsig.FUDGE_SECONDS,
            Tsig.NONE,
            Short.toUnsignedInt(ByteBuffer.wrap(query.bytes()).getShort()),
            error,
            late ? Tsig.time(nowSeconds) : Tsig.NONE);
  }

  /** Why the request is refused, with the remedy; empty if it is not. */
  public String refusal() {
    return refusal;
  }

  /** The name of the zone. */
  public String zone() {
    return zone.apex().toString();
  }

  /** Whether the answer is the whole {@link #transfer}; otherwise it is {@link #brief}. */
  public boolean needsZone(int serial) {
    if (code != ResponseCode.NOERROR || transport == Transport.UDP) {
      return false;
    }
    // The subtraction overflows as the comparison of RFC 1982 §3.2 requires.
    return query.type() == RecordType.AXFR
        || (query.type() == RecordType.IXFR && (int) query.clientSerial() - serial < 0);
  }

  /**
   * The refusal, or the SOA record alone. After IXFR it tells the client that it is up to date, or
   * else that it must repeat its query over TCP (RFC 1995 §2).
   */
  public byte[] brief(int serial) {
    if (code == ResponseCode.NOERROR) {
      add(authority(serial));
    }
    return nextMessage();
  }

  /** The refusal, or a server failure, after which the client tries another server. */
  public byte[] failure() {
    if (code == ResponseCode.NOERROR) {
      code = ResponseCode.SERVFAIL;
    }
    return nextMessage();
  }

  /**
   * Writes the whole zone. Only one message at a time is in memory.
   *
   * @param visible what DNS may show, at least as new as the serial
   * @param out gets each message; an exception from it ends the transfer
   */
  public void transfer(Registry visible, int serial, Consumer<byte[]> out) {
    if (!needsZone(serial)) {
      throw new IllegalStateException("this request does not get the zone");
    }
    Consumer<ResourceRecord> each =
        record -> {
          if (query.questionEnd() + records.size() > FULL) {
            out.accept(nextMessage());
          }
          add(record);
        };
    each.accept(authority(serial));
    new ZoneContent(dns, zone, visible, settings.maxRecords(), each).list();
    each.accept(authority(serial));
    out.accept(nextMessage());
  }

  private ResourceRecord authority(int serial) {
    int ttl = dns.negativeTtlSeconds();
    return new ResourceRecord(
        zone.apex(),
        ttl,
        new RecordData.Soa(zone.primary(), zone.mailbox(), serial, settings.timers(), ttl));
  }

  private void add(ResourceRecord record) {
    if (record.owner().equals(lastOwner)) {
      records.u16(WireWriter.POINTER | lastOwnerAt);
    } else {
      lastOwner = record.owner();
      lastOwnerAt = query.questionEnd() + records.size();
      records.compressibleName(record.owner());
    }
    records.body(record);
    count++;
  }

  /** Every message repeats the question, because the names of its records point to it. */
  private byte[] nextMessage() {
    byte[] section = records.toBytes();
    int length =
        query.questionEnd() + section.length + (query.edns() ? DnsResponder.OPT_LENGTH : 0);
    Message message = new Message(length, /* recursion= */ false);
    message.begin(query, length);
    System.arraycopy(section, 0, message.bytes, message.end, section.length);
    message.end += section.length;
    message.answerRecords = count;
    if (query.edns()) {
      message.appendOpt(query, code);
    }
    message.finish(query, code, code == ResponseCode.NOERROR, true);
    records = new WireWriter(zone.apex());
    count = 0;
    lastOwner = null;
    return sign(message.bytes);
  }

  private byte[] sign(byte[] message) {
    Tsig record = signature;
    if (record == null) {
      return message;
    }
    if (key != null) {
      record = record.signing(key, previousMac, message, first);
      previousMac = record.mac();
      first = false;
    }
    return record.appendTo(message);
  }
}
