/**
 * Zone transfers to secondary servers, NOTIFY, and signatures (TSIG, RFC 8945), also those of
 * ordinary queries.
 *
 * <p>Begin reading with {@link io.discovery.dns.transfer.TransferResponder}.
 *
 * <p>These messages are rare, so dnsjava reads, writes and signs them. Only an agent with {@code
 * zone_transfer}, or one that gets a signed query, loads it. The time and the ids of messages are
 * parameters.
 */
@NullMarked
package io.discovery.dns.transfer;

import org.jspecify.annotations.NullMarked;
