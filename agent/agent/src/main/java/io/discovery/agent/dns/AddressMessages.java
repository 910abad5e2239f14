package io.discovery.agent.dns;

import io.discovery.dns.PartialAnswer.Missing;
import io.discovery.dns.wire.RecordData;
import io.discovery.dns.wire.ResourceRecord;
import io.discovery.dns.wire.WireName;
import io.discovery.dns.wire.WireWriter;
import java.io.IOException;
import java.net.Inet6Address;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Writes the query for the addresses of a name, and reads the response of a recursor. */
final class AddressMessages {
  /** Most aliases in a chain. Those of content delivery networks have up to five. */
  static final int MAX_ALIASES = 8;

  /** Most addresses of a name that are kept. */
  static final int MAX_ADDRESSES = 64;

  private static final int FLAG_RECURSION_DESIRED = 0x0100;
  private static final int FLAG_TRUNCATED = 0x0200;

  private AddressMessages() {}

  /** Written without dnsjava, so that the thread of a listener does not wait for it to load. */
  static byte[] query(Missing question) {
    WireWriter out = new WireWriter(WireName.ROOT);
    // The id, which the forwarder sets; the flags; the numbers of questions and of records.
    for (int field : new int[] {0, FLAG_RECURSION_DESIRED, 1, 0, 0, 0}) {
      out.u16(field);
    }
    out.name(question.name());
    out.u16(question.type());
    out.u16(DClass.IN);
    return out.toBytes();
  }

  static boolean isTruncated(@Nullable ByteBuffer response) {
    return response != null && (response.getShort(Short.BYTES) & FLAG_TRUNCATED) != 0;
  }

  /**
   * Returns the chain of aliases from the name, followed by the addresses at its end. Other records
   * are dropped, and so is a chain that is too long or a loop.
   *
   * @return null if there is no response, or if it is damaged or reports a failure
   */
  static @Nullable List<ResourceRecord> records(Missing question, @Nullable ByteBuffer response) {
    if (response == null) {
      return null;
    }
    try {
      Message message = new Message(response.array());
      boolean answered =
          message.getRcode() == Rcode.NOERROR || message.getRcode() == Rcode.NXDOMAIN;
      return answered ? chain(question, message.getSection(Section.ANSWER)) : null;
    } catch (IOException | RuntimeException e) {
      // The library also reports invalid data of a record with unchecked exceptions.
      return null;
    }
  }

  private static List<ResourceRecord> chain(Missing question, List<Record> all) throws IOException {
    List<ResourceRecord> found = new ArrayList<>();
    Name name = new Name(question.name().bytes());
    for (CNAMERecord alias = alias(name, all); alias != null; alias = alias(name, all)) {
      if (found.size() == MAX_ALIASES) {
        return List.of();
      }
      name = alias.getTarget();
      found.add(converted(alias, new RecordData.Cname(converted(name))));
    }
    Set<RecordData> seen = new HashSet<>();
    for (Record each : all) {
      RecordData address = is(each, name, question.type()) ? address(each) : null;
      if (address != null && seen.size() < MAX_ADDRESSES && seen.add(address)) {
        found.add(converted(each, address));
      }
    }
    return found;
  }

  private static @Nullable CNAMERecord alias(Name name, List<Record> all) {
    for (Record each : all) {
      if (is(each, name, Type.CNAME) && each instanceof CNAMERecord alias) {
        return alias;
      }
    }
    return null;
  }

  private static boolean is(Record record, Name owner, int type) {
    return record.getType() == type
        && record.getDClass() == DClass.IN
        && record.getName().equals(owner);
  }

  /** The JDK would turn an IPv4-mapped address into one for an A record. */
  private static @Nullable RecordData address(Record record) throws IOException {
    return switch (record) {
      case ARecord a -> new RecordData.Address(a.getAddress());
      case AAAARecord a ->
          new RecordData.Address(Inet6Address.getByAddress(null, a.rdataToWireCanonical(), -1));
      default -> null;
    };
  }

  private static ResourceRecord converted(Record record, RecordData data) {
    // A TTL with its highest bit set counts as 0 (RFC 2181 §8).
    return new ResourceRecord(
        converted(record.getName()), Math.max(0, (int) record.getTTL()), data);
  }

  private static WireName converted(Name name) {
    byte[] wire = name.toWire();
    return WireName.copyOf(wire, 0, wire.length);
  }
}
