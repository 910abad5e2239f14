package io.discovery.dns.transfer;

import io.discovery.dns.DnsSettings;
import io.discovery.dns.Transport;
import io.discovery.dns.Zone;
import io.discovery.dns.wire.Query;
import io.discovery.dns.wire.RecordType;
import io.discovery.dns.wire.WireName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * Recognizes the queries of secondary servers and decides who may transfer: AXFR (RFC 5936), IXFR
 * (RFC 1995), and the query for the SOA record that precedes them. Also writes NOTIFY (RFC 1996).
 * Immutable.
 */
public final class TransferResponder {

  /** The position of the numbers of records in a header. */
  private static final int RECORD_COUNTS = 6;

  private final DnsSettings dns;
  private final TransferSettings settings;
  private final List<Zone> zones;

  /** Creates a responder for the domains of the settings. */
  public TransferResponder(DnsSettings dns, TransferSettings settings) {
    this.dns = dns;
    this.settings = settings;
    zones = dns.zones();
  }

  /** The number of zones. */
  public int zones() {
    return zones.size();
  }

  /**
   * Reads a query without changing the position of the buffer.
   *
   * @param nowSeconds since the epoch
   * @return null for any other message, which is for {@link DnsResponder}
   */
  public @Nullable TransferRequest read(
      ByteBuffer in, InetAddress client, Transport transport, long nowSeconds) {
    if (in.remaining() > Query.LONGEST || !asksForZone(in)) {
      return null;
    }
    byte[] message = new byte[in.remaining()];
    in.get(in.position(), message);
    // The library parses only what the stricter parser of all queries accepts.
    Query query = new Query();
    System.arraycopy(message, 0, query.bytes(), 0, message.length);
    if (query.read(message.length) != Query.ParseResult.QUESTION
        || query.questionClass() != DClass.IN) {
      return null;
    }
    WireName name = WireName.copyOf(query.foldedName(), 0, query.nameLength());
    for (Zone zone : zones) {
      if (zone.apex().equals(name)) {
        return request(zone, query, message, client, transport, nowSeconds);
      }
    }
    return null;
  }

  /** Looks at the type of the question without an allocation, because every query passes here. */
  private static boolean asksForZone(ByteBuffer in) {
    int at = in.position() + Query.HEADER;
    while (at < in.limit() && in.get(at) != 0) {
      at += Byte.toUnsignedInt(in.get(at)) + 1;
    }
    int type = at + Short.BYTES < in.limit() ? in.getShort(at + 1) : 0;
    return type == RecordType.SOA || type == RecordType.AXFR || type == RecordType.IXFR;
  }

  private TransferRequest request(
      Zone zone,
      Query read,
      byte[] message,
      InetAddress client,
      Transport transport,
      long nowSeconds) {
    Message query;
    RequestSignature signature;
    try {
      query = new Message(message);
      signature =
          read.signatureAt() == 0
              ? null
              : RequestSignature.verify(query, message, settings.keys(), nowSeconds);
    } catch (IOException | RuntimeException e) {
      // The library also reports invalid data of a record with unchecked exceptions.
      TransferRequest damaged =
          new TransferRequest(dns, settings, zone, withoutRecords(message, read), transport);
      damaged.refuse(
          Rcode.FORMERR, "the request's TSIG, SOA or OPT record is damaged; check the client");
      return damaged;
    }
    TransferRequest request = new TransferRequest(dns, settings, zone, query, transport);
    TsigKey key = signature == null ? null : signature.key();
    if (signature != null) {
      request.signWith(signature.signer(nowSeconds));
      if (!signature.refusal().isEmpty()) {
        request.refuse(Rcode.NOTAUTH, signature.refusal());
        return request;
      }
    }
    if (request.type() != Type.SOA && !isListed(client, key)) {
      request.refuse(
          Rcode.REFUSED,
          "no entry of zone_transfer.secondaries allows requests from this address "
              + (key == null ? "without a key" : "with the key " + key)
              + "; add an entry for this client, or, if it has one, configure the client with that"
              + " entry's TSIG key");
    }
    return request;
  }

  /** Keeps only the header, the question and EDNS, which are known to be valid. */
  private static Message withoutRecords(byte[] message, Query read) {
    Arrays.fill(message, RECORD_COUNTS, Query.HEADER, (byte) 0);
    try {
      Message query = new Message(message);
      if (read.edns()) {
        OPTRecord edns = new OPTRecord(read.ednsSize(), 0, 0, read.echoedEdnsFlags());
        query.addRecord(edns, Section.ADDITIONAL);
      }
      return query;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean isListed(InetAddress client, @Nullable TsigKey signedWith) {
    for (TransferSettings.Secondary each : settings.secondaries()) {
      TsigKey key = each.key();
      if (each.addresses().test(client)
          && (key == null || (signedWith != null && key.name().equals(signedWith.name())))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Writes the message which tells a secondary that a zone has changed.
   *
   * @param zone below {@link #zones}
   * @param id of 16 bits
   * @param key null: unsigned
   */
  public byte[] notification(int zone, int id, @Nullable TsigKey key, long nowSeconds) {
    Message message = new Message(id);
    message.getHeader().setOpcode(Opcode.NOTIFY);
    message.getHeader().setFlag(Flags.AA);
    Name apex = Dnsjava.name(zones.get(zone).apex());
    message.addRecord(Record.newRecord(apex, Type.SOA, DClass.IN), Section.QUESTION);
    if (key != null) {
      key.at(nowSeconds).apply(message, null);
    }
    return message.toWire();
  }
}
