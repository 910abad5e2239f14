package io.discovery.snapshots.archive;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.codec.StateStream;
import io.discovery.catalog.values.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.Iterator;
import java.util.List;
import java.util.zip.GZIPOutputStream;

/** Writes archives. */
public final class ArchiveWriter {
  /** Size of the parts in which compressed bytes are passed on. */
  private static final int PIECE_BYTES = 16 << 10;

  private static final long MILLIS = 1_000;

  private ArchiveWriter() {}

  /**
   * Writes the archive of a snapshot, with some KiB of it in memory at a time. Takes seconds for a
   * large snapshot: not for an event loop.
   *
   * @param term term in which the snapshot was published
   * @param servers {@code ip:port} of every voter
   * @param cluster UUID of the snapshot's cluster, or empty
   * @param out is finished, but not closed
   * @throws IOException only if {@code out} throws it
   */
  public static void write(
      Snapshot snapshot, long term, List<String> servers, String cluster, OutputStream out)
      throws IOException {
    MessageDigest digest = Sha256.newDigest();
    digest.update(ArchiveOrigin.HEADER);
    long size = ArchiveOrigin.HEADER.length;
    for (Iterator<byte[]> i = StateStream.encode(snapshot); i.hasNext(); ) {
      byte[] piece = i.next();
      digest.update(piece);
      size += piece.length;
    }
    byte[] meta =
        ArchiveMeta.of(snapshot.index(), term, snapshot.clusterTime(), size, cluster)
            .encode(servers);
    Checksums sums = new Checksums();
    sums.put(ArchiveEntry.META, Sha256.of(meta));
    sums.put(ArchiveEntry.STATE, digest.digest());
    long time = snapshot.clusterTime() / MILLIS;
    GZIPOutputStream tar = new GZIPOutputStream(out, PIECE_BYTES);
    Tar.writeFile(tar, ArchiveEntry.META.file(), meta, time);
    tar.write(Tar.encode(ArchiveEntry.STATE.file(), size, time));
    tar.write(ArchiveOrigin.HEADER);
    for (Iterator<byte[]> i = StateStream.encode(snapshot); i.hasNext(); ) {
      tar.write(i.next());
    }
    tar.write(new byte[Tar.padding(size)]);
    Tar.writeFile(tar, ArchiveEntry.SUMS.file(), sums.encode(), time);
    tar.write(new byte[2 * Tar.BLOCK]);
    tar.finish();
  }
}
