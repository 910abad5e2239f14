package io.discovery.os;

import io.discovery.runtime.StorageFull;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Writes files that only this user may read. All methods block; those that write content may throw
 * {@link StorageFull}.
 */
public final class PrivateFile {

  private PrivateFile() {}

  /**
   * Replaces a file atomically and durably. Its directory must exist.
   *
   * @param file the file; the content is first written to a file with {@code .new} appended to the
   *     name
   */
  public static void replace(Path file, byte[] content) throws IOException {
    Path temporary = file.resolveSibling(file.getFileName() + ".new");
    Files.deleteIfExists(temporary);
    try (FileChannel channel = create(temporary)) {
      write(channel, content);
    } catch (IOException e) {
      throw StorageFull.or(e, file);
    }
    Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    syncDirectory(Objects.requireNonNull(file.toAbsolutePath().getParent()));
  }

  /** Replaces a file with a text in UTF-8, like {@link #replace(Path, byte[])}. */
  public static void replace(Path file, String text) throws IOException {
    replace(file, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Creates a file that must not exist yet, and opens it for writing. */
  public static FileChannel create(Path file) throws IOException {
    return FileChannel.open(
        file,
        Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
        ownerOnly("rw-------"));
  }

  /** Creates a directory and its parents durably, as far as they are missing. */
  public static void createDirectories(Path directory) throws IOException {
    List<Path> changed = new ArrayList<>();
    Path at = directory.toAbsolutePath();
    while (Files.notExists(at)) {
      at = Objects.requireNonNull(at.getParent());
      changed.add(at);
    }
    Files.createDirectories(directory, ownerOnly("rwx------"));
    for (Path parent : changed) {
      // A directory that this user may only write cannot be opened for a sync.
      if (Files.isReadable(parent)) {
        syncDirectory(parent);
      }
    }
  }

  private static FileAttribute<?> ownerOnly(String mode) {
    return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode));
  }

  /** Makes the names of the files in a directory durable. */
  public static void syncDirectory(Path directory) throws IOException {
    try (FileChannel names = FileChannel.open(directory, StandardOpenOption.READ)) {
      names.force(true);
    }
  }

  /** Appends to an existing file, durably. */
  public static void append(Path file, byte[] content) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.APPEND)) {
      write(channel, content);
    } catch (IOException e) {
      throw StorageFull.or(e, file);
    }
  }

  private static void write(FileChannel to, byte[] content) throws IOException {
    ByteBuffer rest = ByteBuffer.wrap(content);
    while (rest.hasRemaining()) {
      int _ = to.write(rest);
    }
    to.force(false);
  }
}
