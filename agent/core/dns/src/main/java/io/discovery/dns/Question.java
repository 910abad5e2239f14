package io.discovery.dns;

import io.discovery.catalog.registry.Registry;
import io.discovery.dns.wire.RecordType;
import io.discovery.dns.wire.WireName;

/**
 * A question, and the data to answer it from.
 *
 * @param type the requested record type
 * @param registry contains all data for the name
 * @param lookup for the data of further names that the answer refers to
 * @param chain how many names may still be followed
 */
record Question(WireName name, int type, Registry registry, Lookup lookup, int chain) {
  /** Whether an alias must be followed to addresses, because addresses were requested. */
  boolean wantsAddresses() {
    return wantsAddresses(type);
  }

  static boolean wantsAddresses(int type) {
    return type == RecordType.A || type == RecordType.AAAA || type == RecordType.ANY;
  }
}
