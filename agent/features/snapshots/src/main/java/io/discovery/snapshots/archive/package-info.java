/**
 * Archives of the state of a cluster at one log index. An operator stores them outside the cluster
 * and restores them after a disaster.
 *
 * <p>Begin reading with {@link io.discovery.snapshots.archive.ArchiveWriter}, then {@link
 * io.discovery.snapshots.archive.ArchiveReader}.
 *
 * <p><b>Format.</b> That of Consul 1.8 ({@code snapshot/archive.go}), so that tools for Consul can
 * verify an archive: a gzip stream (RFC 1952) of a tar archive (POSIX ustar) with the files
 *
 * <ul>
 *   <li>{@code meta.json}: index, term, size, the other fields of Raft's snapshot metadata, and the
 *       cluster's id ({@link io.discovery.snapshots.archive.ArchiveMeta});
 *   <li>{@code state.bin}: one line that names format and version, then the encoding of {@link
 *       io.discovery.catalog.codec.StateStream}. It does not contain the cluster's id, because
 *       another cluster may restore the state; that cluster then ends the sessions in it;
 *   <li>{@code SHA256SUMS}: the digests of these two files.
 * </ul>
 *
 * <p><b>Writing.</b> The same snapshot always results in the same bytes, because the times in the
 * archive are the cluster's. The tar header of the state needs its size. So the writer encodes the
 * immutable snapshot twice, in parts, instead of keeping the encoded state in memory.
 *
 * <p><b>Reading.</b> The reader trusts no data. It checks every size before it reads the content,
 * accepts every file once, verifies every digest, and refuses data after the end. Errors have
 * Consul's wording where Consul has one. An archive made by Consul is intact, but its state cannot
 * be restored; the error says so.
 *
 * <p>The package uses no thread, no clock and no Vert.x, because the command line verifies archives
 * with the same code.
 */
@NullMarked
package io.discovery.snapshots.archive;

import org.jspecify.annotations.NullMarked;
