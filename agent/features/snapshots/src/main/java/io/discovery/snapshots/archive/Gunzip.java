package io.discovery.snapshots.archive;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/**
 * Decompresses a stream. Damaged data is reported as {@link ArchiveCorruption}, and failures of the
 * source as they are. Unlike the JDK's reader, it refuses bytes after the compressed stream.
 */
final class Gunzip extends FilterInputStream {
  private static final int PIECE_BYTES = 16 << 10;

  /** CRC and length (RFC 1952 §2.3). */
  private static final int TRAILER = 8;

  private boolean ended;

  Gunzip(InputStream compressed) throws IOException {
    super(opened(compressed));
  }

  private static Stream opened(InputStream compressed) throws IOException {
    try {
      return new Stream(compressed);
    } catch (ZipException | EOFException e) {
      throw damaged(e);
    }
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] into, int from, int length) throws IOException {
    if (ended) {
      return -1;
    }
    try {
      int read = in.read(into, from, length);
      if (read < 0) {
        ended = true;
        ((Stream) in).requireEnd();
      }
      return read;
    } catch (ZipException | EOFException e) {
      throw damaged(e);
    }
  }

  private static ArchiveCorruption damaged(IOException e) {
    String why = e.getMessage() == null ? "unexpected end of the file" : e.getMessage();
    return ArchiveCorruption.undecodable(why);
  }

  private static final class Stream extends GZIPInputStream {
    Stream(InputStream compressed) throws IOException {
      super(compressed, PIECE_BYTES);
    }

    /**
     * Checks that nothing but the trailer follows. The bytes that the decompressor has left over
     * begin with the trailer, as far as it has been read.
     */
    void requireEnd() throws IOException {
      if (inf.getRemaining() > TRAILER || in.read() >= 0) {
        throw ArchiveCorruption.undecodable("unexpected data after the end of the gzip stream");
      }
    }
  }
}
