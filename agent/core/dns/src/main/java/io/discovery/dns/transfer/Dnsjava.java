package io.discovery.dns.transfer;

import io.discovery.dns.wire.ResourceRecord;
import io.discovery.dns.wire.WireName;
import io.discovery.dns.wire.WireWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/** Converts to the types of dnsjava through the wire format, so that each type is encoded once. */
final class Dnsjava {
  private Dnsjava() {}

  static Name name(WireName name) {
    try {
      return new Name(name.bytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Record record(ResourceRecord record) {
    // No name is compressed to a pointer to the root.
    WireWriter out = new WireWriter(WireName.ROOT);
    out.name(record.owner());
    out.body(record);
    try {
      return Record.fromWire(out.toBytes(), Section.ANSWER);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
