/**
 * The log on disk: the durable state of a server.
 *
 * <p>At a start, either everything that was acknowledged is found, or the start is refused with a
 * message that names the damage. Wrong or missing entries are never served. Begin reading with
 * {@link io.discovery.raft.log.LogStore}, the log on a {@link io.discovery.raft.log.Disk}. It has
 * no thread, so a test can simulate a crash between any two writes. {@link
 * io.discovery.raft.log.LogTasks} carries out the disk requests of a core on it, with one sync for
 * all that wait. {@link io.discovery.raft.log.LogWriter} is the thread that runs these tasks.
 *
 * <p><b>Files</b>, all in one directory; integers are big-endian, lengths in bytes. Every file
 * begins with a header of 48 bytes:
 *
 * <pre>
 *   0   4  magic "DSC" and a letter: I identity, H hard state, M durable mark, L log, S snapshot,
 *          F forming
 *   4   4  format version, 2
 *   8  16  cluster id; forming: zeros while there is none
 *  24   8  log: index of its first record; snapshot: last index it contains; else 0
 *  32   8  log: term of the entry before that; snapshot: term of its last index; else 0
 *  40   4  snapshot: 1 if it replaces the log, see below; else 0
 *  44   4  CRC32C of bytes 0 to 43
 * </pre>
 *
 * <p>{@code identity}: after the header length 4, CRC32C 4, then the server id 16. Written last
 * when a log is created: if it exists, all other files must exist too.
 *
 * <p>{@code hardstate}: after the header length 4, CRC32C 4, then term 8, voted 4 (0 or 1), id of
 * the candidate 16, tail cut 4 (0 or 1). Replaced atomically: a copy is written, synced and renamed
 * over the file, and the directory is synced.
 *
 * <p>{@code forming}: after the header length 4, CRC32C 4, then the server's bootstrap state
 * ({@link io.discovery.raft.bootstrap.BootstrapState#encode}). Replaced like the hard state.
 * Created before all other files and kept after that, because it contains the first members of the
 * cluster. Logs of versions without this file have none.
 *
 * <p>{@code log-INDEX}: a segment, named after the index of its first record. The records begin at
 * byte 48, without a gap in their indexes:
 *
 * <pre>
 *   0   4  CRC32C of: the segment's first index 8, the record's offset 8, bytes 4 to the end
 *   4   4  length of the payload, at most 2 MiB
 *   8   4  type: 1 command, 2 first entry of a leader's term, 3 configuration
 *  12   8  term
 *  20   8  index
 *  28   8  last index known to be durable when this record was written
 *  36      payload
 * </pre>
 *
 * <p>Zeros are written ahead of the records of the last segment. Before another segment is started,
 * the last one is truncated after its last record and synced.
 *
 * <p>{@code durable}: at bytes 512 and 1024, in turns, a count 8, the last index known to be
 * durable 8, the id of the machine's boot 16, CRC32C of these 4; 1536 bytes in all. Written after
 * each sync of the log; not synced itself except at an orderly shutdown.
 *
 * <p>{@code snapshot-TERM-INDEX}: chunks from byte 48 on: CRC32C 4 of the rest, length of the
 * content 4 (at most 64 KiB), type 4 (1 data, 2 end, 3 configuration), number of the chunk from 0
 * on 4, content. The first chunk is the configuration ({@link
 * io.discovery.raft.persistent.Configuration#encode}). Data follows; all data chunks but the last
 * have 64 KiB, so that any position is found without reading the chunks before it. The content of
 * the end chunk is the sum of all data lengths, 8; the file ends there. The file gets this name
 * when it is complete and synced. The last two snapshots are kept, with the log after the older
 * one.
 *
 * <p>{@code *.tmp} is an incomplete file, which is removed at the next start.
 *
 * <p><b>Torn tail or damage.</b> At a start, an invalid record is a <i>torn tail</i> if it is in
 * the last segment and nothing shows that it was ever durable: neither the mark, nor any valid
 * record before or after it. Anything else is damage: {@link io.discovery.raft.log.LogCorruption}
 * is thrown, and no file was changed. Records that no known sync covers are written once more and
 * synced before they count, because after a failed sync they may be in the kernel's memory only.
 *
 * <p>Valid records after an invalid one do not prove damage, although this is often assumed. A
 * machine that loses power may have written the sectors of one unsynced write in any order. So a
 * group of records, none of them acknowledged, may have lost its first sector and kept its last
 * one. A server that treated this as damage would refuse to start after an ordinary power failure.
 * The durable index in each record distinguishes the two cases. If a later record contains an index
 * that covers the invalid one, that one was acknowledged, and is damaged. Otherwise the invalid
 * record and all after it belong to the last write, which was never acknowledged, or was
 * acknowledged and the mark was lost, too.
 *
 * <p><b>A torn tail</b> is cut and reported. It cannot be determined whether it had been
 * acknowledged: a sync may have covered it, the disk may have damaged it since, and a power failure
 * may have lost the mark. So a new term and the fact that the tail was cut are made durable first,
 * in the hard state. The server's vote is restricted until a leader has replicated everything to it
 * ({@link io.discovery.raft.RaftCore}). A crash between the two steps leaves the tail to the next
 * start. None of this is needed if the mark was written during the same boot of the machine: then
 * all written data can be read, and an incomplete record was never synced. So a killed process
 * never restricts its vote.
 *
 * <p><b>Failures.</b> After {@link io.discovery.runtime.StorageFull} the write is durably undone
 * and refused; writes resume when there is space. After any other failure to write or sync the log
 * must not be used again: the process stops, and the next start reads what is really on disk
 * (Rebello et al., "Can Applications Recover from fsync Failures?", ATC 2020).
 *
 * <p><b>Replacing a suffix</b>, as followers must (Raft paper §5.3). First the mark is lowered,
 * durably and in both slots. Then the segments after the cut are removed, the newest first, and the
 * segment that contains the cut is truncated and synced. The new entries are appended like any
 * others. A crash in between leaves all or a part of the old suffix, which does no harm, because no
 * server relies on it.
 *
 * <p><b>A leader's snapshot</b> (§7) gets its name when it is complete, synced and has been read
 * once. If the log contains its last entry, the log is kept, and the snapshot is like any other.
 * Otherwise it replaces the log, and its header says so: the entries in segments up to its index
 * are invalid from then on. The steps are:
 *
 * <ol>
 *   <li>The mark is lowered, and segments that begin after the index are removed.
 *   <li>{@code log-INDEX+1}, created before under a temporary name, gets its name.
 *   <li>The other segments and the older snapshots are removed.
 * </ol>
 *
 * <p>While a segment exists that begins at the index or before it, the replacement is incomplete
 * and nothing was appended; a start after a crash completes it. The term in the header of {@code
 * log-INDEX+1} distinguishes it from an old segment of that name. The server's own snapshots do not
 * have this flag, so if a log ends before one of them, entries were lost.
 *
 * <p><b>Tests</b> on a disk that fails are in {@code agent/testing/simulator}, together with that
 * disk.
 *
 * <p><b>Deliberately absent:</b> memory mapping (its errors are signals, and its writes are not
 * ordered), compression.
 */
@NullMarked
package io.discovery.raft.log;

import org.jspecify.annotations.NullMarked;
