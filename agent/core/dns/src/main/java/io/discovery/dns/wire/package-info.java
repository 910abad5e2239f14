/**
 * The wire format of DNS (RFC 1035 §4), as far as the answers from the catalog need it: names,
 * records, and the parser of queries, which does not allocate.
 *
 * <p>Begin reading with {@link io.discovery.dns.wire.Query} and {@link
 * io.discovery.dns.wire.RecordData}.
 */
@NullMarked
package io.discovery.dns.wire;

import org.jspecify.annotations.NullMarked;
