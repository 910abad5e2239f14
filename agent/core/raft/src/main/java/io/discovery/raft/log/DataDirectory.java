package io.discovery.raft.log;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;

/**
 * A data directory locked by this process. The operating system holds the lock and releases it when
 * the process ends, however it ends.
 */
public final class DataDirectory implements Closeable {
  private static final System.Logger LOG = System.getLogger("io.discovery.raft");
  static final String LOCK = "lock";
  static final String RAFT = "raft";

  /** Changes when a program that supports only this format would damage the data of a newer one. */
  private static final String FORMAT = "1";

  private static final String FORMAT_FILE = "format";

  /** More digits than a process id has. */
  private static final int PID_BYTES = 32;

  /**
   * Directories locked by this process. Closing any channel of a file releases the process's lock
   * on it (POSIX), so a second channel must not even be opened.
   */
  private static final Set<Path> TAKEN = new HashSet<>();

  private final Path path;
  private final FileChannel channel;

  private DataDirectory(Path path, FileChannel channel) {
    this.path = path;
    this.channel = channel;
  }

  /**
   * Locks the directory, and creates it if it does not exist.
   *
   * @throws IOException if another process uses it; the message names its pid
   */
  public static DataDirectory take(Path directory) throws IOException {
    Files.createDirectories(directory);
    Path path = directory.toRealPath();
    synchronized (TAKEN) {
      if (!TAKEN.add(path)) {
        throw inUse(path, "this process");
      }
      try {
        return new DataDirectory(path, locked(path));
      } catch (IOException | RuntimeException e) {
        TAKEN.remove(path);
        throw e;
      }
    }
  }

  /**
   * Fails if a process uses the directory. Does not lock it, because it may be a read-only copy.
   */
  public static void mustBeFree(Path directory) throws IOException {
    Path lock = directory.resolve(LOCK);
    synchronized (TAKEN) {
      if (!Files.isWritable(lock) || TAKEN.contains(directory.toRealPath())) {
        return;
      }
      try (FileChannel channel =
          FileChannel.open(lock, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
        if (channel.tryLock() == null) {
          throw inUse(directory, "process " + pid(channel));
        }
      }
    }
  }

  private static FileChannel locked(Path path) throws IOException {
    FileChannel channel =
        FileChannel.open(
            path.resolve(LOCK),
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE);
    try {
      if (channel.tryLock() == null) {
        throw inUse(path, "process " + pid(channel));
      }
      checkFormat(path);
      writePid(channel);
      return channel;
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  /**
   * A newer version may store data in files that this program does not read, and depend on them.
   */
  private static void checkFormat(Path path) throws IOException {
    Path file = path.resolve(FORMAT_FILE);
    // Versions up to 0.4.0, all of this format, did not sync the file. A power cut or a full disk
    // could leave it empty, or with zero bytes, which trim() removes.
    String found = Files.exists(file) ? Files.readString(file).trim() : "";
    if (found.isEmpty()) {
      try {
        ByteBuffer content = StandardCharsets.US_ASCII.encode(FORMAT + "\n");
        AtomicFile.create(FileDisk.at(path), FORMAT_FILE, content).close();
      } catch (IOException e) {
        LOG.log(
            System.Logger.Level.DEBUG,
            "cannot write the data directory's format file; the agent tries again at its next"
                + " start",
            e);
      }
      return;
    }
    if (!found.equals(FORMAT)) {
      throw new IOException(
          ("data directory %s has format \"%s\", but this program supports only %s: a newer version"
                  + " of discovery has used the directory; start that version, or use another"
                  + " directory (data_dir)")
              .formatted(path, found, FORMAT));
    }
  }

  private static IOException inUse(Path path, String by) {
    return new IOException(
        "data directory %s is in use by %s; stop that process, or use another directory"
                .formatted(path, by)
            + " (data_dir)");
  }

  private static void writePid(FileChannel channel) {
    byte[] pid = (ProcessHandle.current().pid() + "\n").getBytes(StandardCharsets.US_ASCII);
    try {
      channel.truncate(0);
      channel.write(ByteBuffer.wrap(pid), 0);
    } catch (IOException e) {
      // A full disk must not prevent the agent from starting; the lock is valid without a pid in
      // the file.
      LOG.log(
          System.Logger.Level.DEBUG, "cannot write the pid to the data directory's lock file", e);
    }
  }

  private static String pid(FileChannel channel) throws IOException {
    ByteBuffer b = ByteBuffer.allocate(PID_BYTES);
    channel.read(b, 0);
    return new String(b.array(), 0, b.position(), StandardCharsets.US_ASCII).strip();
  }

  /** The path, without symbolic links. */
  public Path path() {
    return path;
  }

  /** The directory with the files of the log. */
  public FileDisk disk() throws IOException {
    LogReplacement.finish(path);
    return FileDisk.at(path.resolve(RAFT));
  }

  /** Starts to replace the log with another one. */
  public LogReplacement exchange() {
    return new LogReplacement(path);
  }

  /** Opens the log of a directory for reading only, without locking it. */
  public static FileDisk toRead(Path directory) {
    return FileDisk.toRead(directory.resolve(RAFT));
  }

  @Override
  public void close() throws IOException {
    synchronized (TAKEN) {
      channel.close();
      TAKEN.remove(path);
    }
  }
}
