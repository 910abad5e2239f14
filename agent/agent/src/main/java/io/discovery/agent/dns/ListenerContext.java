package io.discovery.agent.dns;

import io.discovery.dns.DnsResponder;
import io.discovery.dns.DnsSettings;
import org.jspecify.annotations.Nullable;

/**
 * What all listeners of a server share.
 *
 * @param transfers null unless secondary name servers are served
 */
record ListenerContext(
    DnsCatalog catalog,
    DnsSettings settings,
    DnsCounters counters,
    DeferredQueries deferred,
    @Nullable ZoneTransfers transfers) {
  /** Each listener needs its own. */
  DnsResponder newResponder() {
    return new DnsResponder(settings, deferred.forwards());
  }
}
