package io.discovery.raft.log;

import io.discovery.runtime.StorageFull;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A directory of the file system. */
public final class FileDisk implements Disk {
  /** Linux creates a new id at each boot. */
  private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");

  private final Path directory;
  private final Set<StandardOpenOption> opening;

  private FileDisk(Path directory, Set<StandardOpenOption> opening) {
    this.directory = directory;
    this.opening = opening;
  }

  /** Opens a directory for reading only, which need not be writable. */
  public static FileDisk toRead(Path directory) {
    return new FileDisk(directory, Set.of(StandardOpenOption.READ));
  }

  /** Opens a directory, and creates it if it does not exist. */
  public static FileDisk at(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(directory);
      Path parent = directory.toAbsolutePath().getParent();
      if (parent != null) {
        syncDirectory(parent);
      }
    }
    return new FileDisk(directory, Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE));
  }

  @Override
  public UUID boot() {
    try {
      return UUID.fromString(Files.readString(BOOT).strip());
    } catch (IOException | IllegalArgumentException e) {
      return UUID.randomUUID();
    }
  }

  @Override
  public List<String> names() throws IOException {
    String @Nullable [] names = directory.toFile().list();
    if (names == null) {
      throw new IOException(
          "cannot list " + directory + "; check that the agent's user may read and write it");
    }
    return List.of(names);
  }

  @Override
  public Handle open(String name) throws IOException {
    return new OpenFile(name, FileChannel.open(directory.resolve(name), opening));
  }

  @Override
  public Handle create(String name) throws IOException {
    try {
      return new OpenFile(
          name,
          FileChannel.open(
              directory.resolve(name),
              StandardOpenOption.CREATE,
              StandardOpenOption.TRUNCATE_EXISTING,
              StandardOpenOption.READ,
              StandardOpenOption.WRITE));
    } catch (IOException e) {
      throw explained(name, e);
    }
  }

  @Override
  public void rename(String from, String to) throws IOException {
    try {
      Files.move(directory.resolve(from), directory.resolve(to), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw explained(to, e);
    }
  }

  @Override
  public void delete(String name) throws IOException {
    Files.deleteIfExists(directory.resolve(name));
  }

  @Override
  public void syncNames() throws IOException {
    syncDirectory(directory);
  }

  private static void syncDirectory(Path directory) throws IOException {
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  private IOException explained(String name, IOException e) {
    Path file = directory.resolve(name);
    IOException why = StorageFull.or(e, file);
    if (why instanceof StorageFull) {
      return why;
    }
    // The message of this exception is only the file name.
    String text = e instanceof AccessDeniedException ? "permission denied" : e.getMessage();
    return new IOException(file + ": " + text, e);
  }

  private final class OpenFile implements Handle {
    private final String name;
    private final FileChannel channel;

    OpenFile(String name, FileChannel channel) {
      this.name = name;
      this.channel = channel;
    }

    @Override
    public long size() throws IOException {
      return channel.size();
    }

    @Override
    public int read(ByteBuffer into, long position) throws IOException {
      return channel.read(into, position);
    }

    @Override
    public void write(ByteBuffer from, long position) throws IOException {
      long at = position;
      try {
        while (from.hasRemaining()) {
          at += channel.write(from, at);
        }
      } catch (IOException e) {
        throw explained(name, e);
      }
    }

    @Override
    public void truncate(long size) throws IOException {
      channel.truncate(size);
    }

    @Override
    public void sync() throws IOException {
      channel.force(false);
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}
