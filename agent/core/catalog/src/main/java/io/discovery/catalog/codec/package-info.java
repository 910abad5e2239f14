/**
 * The bytes of log entries, snapshots and backups. They never change between versions.
 *
 * <p>Begin reading with {@link io.discovery.catalog.codec.CommandCodec} and {@link
 * io.discovery.catalog.codec.SnapshotCodec}. Each has a case for all of the core, and leaves the
 * rest to the parts.
 */
@NullMarked
package io.discovery.catalog.codec;

import org.jspecify.annotations.NullMarked;
