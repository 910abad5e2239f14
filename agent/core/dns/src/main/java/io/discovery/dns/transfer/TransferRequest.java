package io.discovery.dns.transfer;

import io.discovery.catalog.registry.Registry;
import io.discovery.dns.DnsResponder;
import io.discovery.dns.DnsSettings;
import io.discovery.dns.Transport;
import io.discovery.dns.Zone;
import io.discovery.dns.ZoneContent;
import io.discovery.dns.wire.ResourceRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * A query of a secondary server, and the messages that answer it. It is answered once, by one
 * thread at a time.
 */
public final class TransferRequest {
  /**
   * A message is sent once its records have this size without compression, in bytes. The longest
   * record and a signature still fit behind them.
   */
  private static final int FULL = 32 << 10;

  private final DnsSettings dns;
  private final TransferSettings settings;
  private final Zone zone;
  private final Message query;
  private final Transport transport;

  /** The serial of the SOA record that a query for IXFR contains, or -1. */
  private final long clientSerial;

  private int code = Rcode.NOERROR;
  private String refusal = "";
  private Consumer<Message> signer = _ -> {};

  /** The answer section of the next message. */
  private final List<Record> records = new ArrayList<>();

  private int recordBytes;

  TransferRequest(
      DnsSettings dns, TransferSettings settings, Zone zone, Message query, Transport transport) {
    this.dns = dns;
    this.settings = settings;
    this.zone = zone;
    this.query = query;
    this.transport = transport;
    List<Record> known = query.getSection(Section.AUTHORITY);
    clientSerial =
        !known.isEmpty() && known.getFirst() instanceof SOARecord soa ? soa.getSerial() : -1;
    if (type() == Type.AXFR && transport == Transport.UDP) {
      refuse(Rcode.NOTIMP, "AXFR needs TCP; check the client");
    } else if (type() == Type.IXFR && clientSerial < 0) {
      refuse(Rcode.FORMERR, "the IXFR request contains no SOA record; check the client");
    }
  }

  /** The type of the question. */
  int type() {
    return query.getQuestion().getType();
  }

  void refuse(int responseCode, String why) {
    code = responseCode;
    refusal = why;
  }

  /** Sets what adds the TSIG record to each message of the answer, in their order. */
  void signWith(Consumer<Message> signer) {
    this.signer = signer;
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
    if (code != Rcode.NOERROR || transport == Transport.UDP) {
      return false;
    }
    // The subtraction overflows as the comparison of RFC 1982 §3.2 requires.
    return type() == Type.AXFR || (type() == Type.IXFR && (int) clientSerial - serial < 0);
  }

  /**
   * The refusal, or the SOA record alone. After IXFR it tells the client that it is up to date, or
   * else that it must repeat its query over TCP (RFC 1995 §2).
   */
  public byte[] brief(int serial) {
    if (code == Rcode.NOERROR) {
      add(authority(serial));
    }
    return nextMessage();
  }

  /** The refusal, or a server failure, after which the client tries another server. */
  public byte[] failure() {
    if (code == Rcode.NOERROR) {
      code = Rcode.SERVFAIL;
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
      throw new IllegalStateException(
          "internal error: a zone transfer was started for a request that needs none");
    }
    Consumer<ResourceRecord> each =
        record -> {
          if (recordBytes > FULL) {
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
    return zone.authority(serial, settings.timers(), dns.negativeTtlSeconds());
  }

  private void add(ResourceRecord record) {
    Record converted = Dnsjava.record(record);
    records.add(converted);
    recordBytes += converted.toWire(Section.ANSWER).length;
  }

  private byte[] nextMessage() {
    Message message = new Message(query.getHeader().getID());
    Header header = message.getHeader();
    header.setRcode(code);
    header.setFlag(Flags.QR);
    if (code == Rcode.NOERROR) {
      header.setFlag(Flags.AA);
    }
    for (int echoed : new int[] {Flags.RD, Flags.CD}) {
      if (query.getHeader().getFlag(echoed)) {
        header.setFlag(echoed);
      }
    }
    message.addRecord(query.getQuestion(), Section.QUESTION);
    records.forEach(record -> message.addRecord(record, Section.ANSWER));
    records.clear();
    recordBytes = 0;
    OPTRecord edns = query.getOPT();
    if (edns != null) {
      int flags = edns.getFlags() & ExtendedFlags.DO;
      message.addRecord(new OPTRecord(DnsResponder.MAX_UDP, 0, 0, flags), Section.ADDITIONAL);
    }
    signer.accept(message);
    return message.toWire();
  }
}
