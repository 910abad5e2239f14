package io.discovery.snapshots.archive;

import static io.discovery.snapshots.archive.ArchiveCorruption.unreadable;

import io.discovery.catalog.values.Sha256;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads an archive and verifies all of it. Used by one thread. */
public final class ArchiveReader {
  private static final int PIECE_BYTES = 64 << 10;

  /**
   * Number of zero bytes accepted after the end of the tar archive: some tools pad the last record.
   */
  private static final int MAX_PADDING = 64 << 10;

  /** Receives the state's bytes, without the line that names its format. */
  public interface State {
    /** Discards the state. */
    State IGNORED = (bytes, length) -> {};

    /**
     * Receives the next bytes. They arrive before the archive is known to be complete, and only if
     * its origin is {@link ArchiveOrigin#DISCOVERY}.
     *
     * @param bytes buffer, reused after the call
     * @param length number of valid bytes in it
     */
    void piece(byte[] bytes, int length);
  }

  private final InputStream in;
  private final State state;
  private final ArchiveOrigin wanted;
  private final Map<ArchiveEntry, byte[]> files = new EnumMap<>(ArchiveEntry.class);
  private final Checksums sums = new Checksums();
  private @Nullable ArchiveOrigin origin;
  private long stateBytes;

  private ArchiveReader(InputStream in, State state, ArchiveOrigin wanted) {
    this.wanted = wanted;
    this.in = in;
    this.state = state;
  }

  /**
   * Reads and verifies the archive to its end, with some KiB of it in memory at a time. Blocks as
   * {@code in} does.
   *
   * @throws ArchiveCorruption if the archive is incomplete, damaged or too large
   * @throws IOException only if {@code in} throws it
   */
  public static Archive read(InputStream in, State state) throws IOException {
    return new ArchiveReader(new Gunzip(in), state, ArchiveOrigin.DISCOVERY).read();
  }

  /** Like {@link #read}, but passes on the whole state of an archive of Consul, and no other. */
  public static Archive readConsul(InputStream in, State state) throws IOException {
    return new ArchiveReader(new Gunzip(in), state, ArchiveOrigin.CONSUL).read();
  }

  private Archive read() throws IOException {
    for (byte[] block = block(); !Tar.isEnd(block); block = block()) {
      Tar.Header header = Tar.decode(block);
      readEntry(entryOf(header), header.size());
      requireZeros(in.readNBytes(Tar.padding(header.size())), Tar.padding(header.size()));
    }
    if (!Tar.isEnd(block())) {
      throw unreadable("the end marker of the tar archive is damaged");
    }
    byte[] padding = in.readNBytes(MAX_PADDING + 1);
    if (padding.length > MAX_PADDING) {
      throw unreadable("more than " + MAX_PADDING + " bytes follow the end of the tar archive");
    }
    requireZeros(padding, padding.length);
    return verified();
  }

  private Archive verified() throws ArchiveCorruption {
    for (ArchiveEntry entry : ArchiveEntry.values()) {
      if (!files.containsKey(entry)) {
        throw unreadable("file \"" + entry.file() + "\" is missing");
      }
    }
    sums.check(file(ArchiveEntry.SUMS));
    ArchiveMeta meta = ArchiveMeta.decode(file(ArchiveEntry.META));
    if (meta.size() != stateBytes) {
      throw unreadable(
          "\"%s\" has %d bytes, but \"%s\" states %d"
              .formatted(
                  ArchiveEntry.STATE.file(), stateBytes, ArchiveEntry.META.file(), meta.size()));
    }
    return new Archive(meta, origin == null ? ArchiveOrigin.UNKNOWN : origin);
  }

  private byte[] file(ArchiveEntry entry) {
    return files.getOrDefault(entry, new byte[0]);
  }

  private ArchiveEntry entryOf(Tar.Header header) throws ArchiveCorruption {
    ArchiveEntry entry = ArchiveEntry.named(header.name());
    if (entry == null) {
      throw ArchiveCorruption.damaged("unexpected file \"" + header.name() + "\" in snapshot");
    }
    if (files.containsKey(entry)) {
      throw unreadable("file \"" + entry.file() + "\" occurs twice");
    }
    if (header.size() < 0 || header.size() > entry.maxBytes()) {
      throw unreadable(
          "file \"%s\" has %d bytes, but at most %d are allowed"
              .formatted(entry.file(), header.size(), entry.maxBytes()));
    }
    return entry;
  }

  private void readEntry(ArchiveEntry entry, long size) throws IOException {
    MessageDigest digest = Sha256.newDigest();
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    long left = size;
    if (entry == ArchiveEntry.STATE) {
      stateBytes = size;
      byte[] begin = in.readNBytes((int) Math.min(size, ArchiveOrigin.HEADER.length));
      origin = ArchiveOrigin.of(begin);
      digest.update(begin);
      left -= begin.length;
      if (origin == wanted && origin == ArchiveOrigin.CONSUL) {
        state.piece(begin, begin.length);
      }
    }
    byte[] piece = new byte[PIECE_BYTES];
    while (left > 0) {
      int length = in.read(piece, 0, (int) Math.min(left, piece.length));
      if (length < 0) {
        throw unreadable("file \"" + entry.file() + "\" is truncated");
      }
      digest.update(piece, 0, length);
      left -= length;
      if (entry != ArchiveEntry.STATE) {
        content.write(piece, 0, length);
      } else if (origin == wanted) {
        state.piece(piece, length);
      }
    }
    files.put(entry, content.toByteArray());
    if (entry != ArchiveEntry.SUMS) {
      sums.put(entry, digest.digest());
    }
  }

  private byte[] block() throws IOException {
    byte[] block = in.readNBytes(Tar.BLOCK);
    if (block.length < Tar.BLOCK) {
      throw unreadable("unexpected end of the tar archive");
    }
    return block;
  }

  private static void requireZeros(byte[] bytes, int expected) throws ArchiveCorruption {
    if (!Arrays.equals(bytes, new byte[expected])) {
      throw unreadable("the tar archive has damaged padding");
    }
  }
}
