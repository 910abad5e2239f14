package io.discovery.dns.wire;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The data of a resource record, with one type for each record type in our answers. */
public sealed interface RecordData {
  /** Number of the type. */
  int type();

  /** Writes the data, without its length. */
  void writeTo(WireWriter out);

  /** The name whose addresses the client needs next, or null. */
  default @Nullable WireName target() {
    return null;
  }

  /** The position of the target in the data, in bytes. */
  default int targetAt() {
    return 0;
  }

  /** A (RFC 1035 §3.4.1) or AAAA (RFC 3596), by the family of the address. */
  record Address(InetAddress address) implements RecordData {
    @Override
    public int type() {
      return address instanceof Inet4Address ? RecordType.A : RecordType.AAAA;
    }

    @Override
    public void writeTo(WireWriter out) {
      out.bytes(address.getAddress());
    }
  }

  /** SRV (RFC 2782). Its target must not be compressed. */
  record Srv(int priority, int weight, int port, WireName target) implements RecordData {
    @Override
    public int type() {
      return RecordType.SRV;
    }

    @Override
    public void writeTo(WireWriter out) {
      out.u16(priority);
      out.u16(weight);
      out.u16(port);
      out.name(target);
    }

    @Override
    public int targetAt() {
      return 3 * Short.BYTES;
    }
  }

  /** CNAME (RFC 1035 §3.3.1). */
  record Cname(WireName target) implements RecordData {
    @Override
    public int type() {
      return RecordType.CNAME;
    }

    @Override
    public void writeTo(WireWriter out) {
      out.compressibleName(target);
    }
  }

  /** PTR (RFC 1035 §3.3.12). */
  record Ptr(WireName name) implements RecordData {
    @Override
    public int type() {
      return RecordType.PTR;
    }

    @Override
    public void writeTo(WireWriter out) {
      out.compressibleName(name);
    }
  }

  /** NS (RFC 1035 §3.3.11). */
  record Ns(WireName target) implements RecordData {
    @Override
    public int type() {
      return RecordType.NS;
    }

    @Override
    public void writeTo(WireWriter out) {
      out.compressibleName(target);
    }
  }

  /**
   * SOA (RFC 1035 §3.3.13); {@code minimum} is the time to live of negative answers (RFC 2308 §4).
   */
  record Soa(WireName primary, WireName mailbox, int serial, SoaTimers timers, int minimum)
      implements RecordData {
    /** The position of the serial, in bytes before the end of the data. */
    public static final int SERIAL_BEFORE_END = 5 * Integer.BYTES;

    @Override
    public int type() {
      return RecordType.SOA;
    }

    @Override
    public void writeTo(WireWriter out) {
      out.compressibleName(primary);
      out.compressibleName(mailbox);
      out.u32(serial);
      out.u32(timers.refresh());
      out.u32(timers.retry());
      out.u32(timers.expire());
      out.u32(minimum);
    }
  }

  /** TXT (RFC 1035 §3.3.14): one text, split into strings of at most 255 bytes. */
  record Txt(String text) implements RecordData {
    private static final int MAX_STRING = 255;

    @Override
    public int type() {
      return RecordType.TXT;
    }

    @Override
    public void writeTo(WireWriter out) {
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      int at = 0;
      do {
        int length = Math.min(MAX_STRING, bytes.length - at);
        out.u8(length);
        out.bytes(bytes, at, length);
        at += length;
      } while (at < bytes.length);
    }
  }
}
