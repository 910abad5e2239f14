package io.discovery.dns;

import io.discovery.catalog.Snapshot;
import io.discovery.dns.wire.Query;
import io.discovery.dns.wire.RecordType;
import io.discovery.dns.wire.ResponseCode;
import io.discovery.dns.wire.WireName;
import io.discovery.dns.wire.WireWriter;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the queries of secondary servers and decides who may transfer: AXFR (RFC 5936), IXFR
 * (RFC 1995), and the query for the SOA record that precedes them. Also writes NOTIFY (RFC 1996).
 * Immutable.
 */
public final class TransferResponder {
  private static final int CLASS_IN = 1;

  /** The operation NOTIFY, and the flag for an authoritative answer. */
  private static final int NOTIFY_FLAGS = 0x2400;

  private final DnsSettings dns;
  private final TransferSettings settings;
  private final List<Zone> zones = new ArrayList<>();

  /** Creates a responder for the domains of the settings. */
  public TransferResponder(DnsSettings dns, TransferSettings settings) {
    this.dns = dns;
    this.settings = settings;
    zones.add(Zone.of(dns.domain()));
    if (!dns.altDomain().isEmpty()) {
      zones.add(Zone.of(dns.altDomain()));
    }
  }

  /**
   * The index of the last change that may have changed the zones. Its lower 32 bits are their
   * serial, which increases in the arithmetic of RFC 1982. Permissions count, because they hide
   * names. So does a new leader: servers restart for new settings.
   */
  public static long index(Snapshot state) {
    return Math.max(
        Math.max(ZoneAnswers.index(state.registry()), state.acl().index()), state.termStart());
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
    Query query = new Query();
    System.arraycopy(message, 0, query.bytes(), 0, message.length);
    if (query.read(message.length) != Query.ParseResult.QUESTION
        || query.questionClass() != CLASS_IN) {
      return null;
    }
    WireName name = WireName.copyOf(query.foldedName(), 0, query.nameLength());
    for (Zone zone : zones) {
      if (zone.apex().equals(name)) {
        TransferRequest request = new TransferRequest(dns, settings, zone, query, transport);
        authorize(request, query, message, client, nowSeconds);
        return request;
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

  private void authorize(
      TransferRequest request, Query query, byte[] message, InetAddress client, long nowSeconds) {
    TsigKey key = null;
    if (query.signatureAt() >= 0) {
      Tsig signature = Tsig.read(message, query.signatureAt());
      if (signature == null) {
        request.refuse(ResponseCode.FORMERR, "its TSIG record is damaged; check the client");
        return;
      }
      key = keyOf(signature);
      int error =
          key == null
              ? Tsig.BADKEY
              : signature.verify(key, message, query.signatureAt(), nowSeconds);
      request.signed(signature, key, error, nowSeconds);
      if (error != 0) {
        request.refuse(ResponseCode.NOTAUTH, reason(error));
        return;
      }
    }
    if (query.type() != RecordType.SOA && !isListed(client, key)) {
      request.refuse(
          ResponseCode.REFUSED,
          "no entry of zone_transfer.secondaries matches this address "
              + (key == null ? "without a key" : "with the key " + key)
              + "; add one, or let the client sign with the key of its entry");
    }
  }

  private static String reason(int error) {
    return switch (error) {
      case Tsig.BADKEY ->
          "its key is unknown; compare key_name and key_algorithm in zone_transfer.secondaries";
      case Tsig.BADSIG -> "its signature is wrong; compare key_secret in zone_transfer.secondaries";
      case Tsig.BADTIME -> "its clock differs from that of this server; set both clocks";
      default -> "its signature is truncated; use a key without truncation";
    };
  }

  private @Nullable TsigKey keyOf(Tsig signature) {
    for (TransferSettings.Secondary each : settings.secondaries()) {
      TsigKey key = each.key();
      if (key != null
          && key.name().equals(signature.key())
          && key.algorithm().equals(signature.algorithm())) {
        return key;
      }
    }
    return null;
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
   * @param key null: unsigned
   */
  public byte[] notification(int zone, int id, @Nullable TsigKey key, long nowSeconds) {
    WireName apex = zones.get(zone).apex();
    WireWriter out = new WireWriter(apex);
    for (int word : new int[] {id, NOTIFY_FLAGS, 1, 0, 0, 0}) {
      out.u16(word);
    }
    out.name(apex);
    out.u16(RecordType.SOA);
    out.u16(CLASS_IN);
    byte[] message = out.toBytes();
    if (key == null) {
      return message;
    }
    return new Tsig(
            key.name(),
            key.algorithm(),
            nowSeconds,
            Tsig.FUDGE_SECONDS,
            Tsig.NONE,
            id,
            0,
            Tsig.NONE)
        .signing(key, Tsig.NONE, message, /* first= */ true)
        .appendTo(message);
  }
}
