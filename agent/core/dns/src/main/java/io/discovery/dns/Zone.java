package io.discovery.dns;

import io.discovery.dns.wire.RecordData;
import io.discovery.dns.wire.ResourceRecord;
import io.discovery.dns.wire.SoaTimers;
import io.discovery.dns.wire.WireName;
import org.jspecify.annotations.Nullable;

/**
 * One of the names of the zone.
 *
 * @param apex the name itself
 * @param primary the name server in the SOA record
 * @param mailbox the administrator's mailbox in the SOA record
 */
public record Zone(WireName apex, WireName primary, WireName mailbox) {
  static final String PRIMARY_LABEL = "ns";

  public static Zone of(String domain) {
    WireName apex = required(WireName.of(domain), domain);
    return new Zone(apex, child(PRIMARY_LABEL, apex), child("hostmaster", apex));
  }

  /** The SOA record; its TTL is also that of negative answers. */
  public ResourceRecord authority(int serial, SoaTimers timers, int ttl) {
    return new ResourceRecord(apex, ttl, new RecordData.Soa(primary, mailbox, serial, timers, ttl));
  }

  private static WireName child(String label, WireName apex) {
    return required(WireName.below(label, apex), label + "." + apex);
  }

  private static WireName required(@Nullable WireName name, String of) {
    if (name == null) {
      throw new IllegalArgumentException(
          "\"" + of + "\" is too long or not a valid DNS name; use another name");
    }
    return name;
  }
}
