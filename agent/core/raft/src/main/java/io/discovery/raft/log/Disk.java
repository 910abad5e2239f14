package io.discovery.raft.log;

import io.discovery.runtime.StorageFull;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;

/**
 * The files that the log uses: one flat directory. {@link FileDisk} is the real one. Tests and the
 * simulator use others, which lose unsynced data, tear writes, flip bits and fill up. Used by one
 * thread at a time; every method may block.
 *
 * <p>Data that is not synced may be lost in a crash, in any part and order: bytes until {@link
 * Handle#sync}, names until {@link #syncNames}.
 */
public interface Disk {
  /** Names of all files. */
  List<String> names() throws IOException;

  /** Opens a file that exists, to read and write. */
  Handle open(String name) throws IOException;

  /**
   * Creates an empty file, replacing any other of that name.
   *
   * @throws StorageFull if the disk is full
   */
  Handle create(String name) throws IOException;

  /** Renames a file atomically, replacing any other of that name. */
  void rename(String from, String to) throws IOException;

  /** Removes a file if it exists. */
  void delete(String name) throws IOException;

  /** Makes all names durable. */
  void syncNames() throws IOException;

  /**
   * Identifies the boot of the machine. While it is the same, everything that any process has
   * written can be read, synced or not. Returns a new id each time if the boot is unknown.
   */
  UUID boot() throws IOException;

  /** An open file. */
  interface Handle extends Closeable {
    /** Length in bytes. */
    long size() throws IOException;

    /** Reads at least one byte at the position, or returns -1 at the end. */
    int read(ByteBuffer into, long position) throws IOException;

    /**
     * Writes all that remains in the buffer, extending the file where it must.
     *
     * @throws StorageFull if the disk is full; any part may have been written
     */
    void write(ByteBuffer from, long position) throws IOException;

    /** Truncates the file. */
    void truncate(long size) throws IOException;

    /**
     * Makes content and length durable. If it fails, it is unknown which writes since the last
     * success are durable, and another attempt would not show it. So the caller must stop (Rebello
     * et al., "Can Applications Recover from fsync Failures?", ATC 2020).
     */
    void sync() throws IOException;
  }
}
