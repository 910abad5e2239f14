package io.discovery.snapshots;

import io.discovery.document.shell.ShellWords;
import io.discovery.os.FileFailure;
import io.discovery.os.PrivateFile;
import io.discovery.snapshots.archive.Archive;
import io.discovery.snapshots.archive.ArchiveCorruption;
import io.discovery.snapshots.archive.ArchiveReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The files of automatic snapshots, named by time and log index: {@code
 * 20261222T031500Z-5231.snap}. Other files in the directory are never changed. Any thread; the
 * methods block.
 */
final class SnapshotDirectory {
  /** Suffix of an archive that has not been read back yet. */
  private static final String UNVERIFIED = ".unverified";

  /** Compiled on the first use, which is long after the start of the agent. */
  private static final class Name {
    static final Pattern FORM =
        Pattern.compile("(\\d{8}T\\d{6}Z)-(\\d{1,19})(-before-[a-z]+)?\\.snap");

    private Name() {}
  }

  private final Path path;

  /** Results of reading the files; a result is valid while its file is unchanged. */
  private final Map<Version, Found> read = new ConcurrentHashMap<>();

  /** A version of a file. */
  private record Version(String name, long bytes, long changedMillis) {}

  private record Found(String cluster, boolean whole) {}

  /** Writes an archive. */
  interface ArchiveSource {
    void to(OutputStream out) throws IOException;
  }

  SnapshotDirectory(Path path) {
    this.path = path;
  }

  /**
   * The stored snapshots, the newest first. Each file is read to its end, unless that was done
   * before.
   */
  List<StoredSnapshot> verified() throws IOException {
    List<StoredSnapshot> found = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(path, "*.snap")) {
      for (Path file : files) {
        StoredSnapshot snapshot = stored(file);
        if (snapshot != null) {
          found.add(snapshot);
        }
      }
    } catch (NoSuchFileException e) {
      return List.of();
    }
    found.sort(Comparator.comparing(StoredSnapshot::name).reversed());
    return found;
  }

  private @Nullable StoredSnapshot stored(Path file) throws IOException {
    String name = String.valueOf(file.getFileName());
    Matcher parts = Name.FORM.matcher(name);
    if (!parts.matches() || !Files.isRegularFile(file)) {
      return null;
    }
    try {
      BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
      Version version = new Version(name, now.size(), now.lastModifiedTime().toMillis());
      Found found = read.computeIfAbsent(version, _ -> read(file));
      return new StoredSnapshot(
          name,
          format().parse(parts.group(1), Instant::from).toEpochMilli(),
          now.size(),
          Long.parseLong(parts.group(2)),
          found.cluster(),
          found.whole());
    } catch (NoSuchFileException | DateTimeException | NumberFormatException e) {
      // The file was removed in the meantime, or is not an automatic snapshot.
      return null;
    }
  }

  private static Found read(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      Archive archive = ArchiveReader.read(in, ArchiveReader.State.IGNORED);
      archive.requireRestorable();
      return new Found(archive.meta().cluster(), true);
    } catch (IOException e) {
      return new Found("", false);
    }
  }

  private static DateTimeFormatter format() {
    return DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmssX").withZone(ZoneOffset.UTC);
  }

  /** The file with that name, or null if there is none. */
  @Nullable Path file(String name) {
    Path file = path.resolve(name);
    return Name.FORM.matcher(name).matches() && Files.isRegularFile(file) ? file : null;
  }

  /** Free space on the disk of the directory, bytes. Creates the directory if it is missing. */
  long free() throws IOException {
    if (!Files.isDirectory(path)) {
      // The state of a cluster may contain secrets.
      PrivateFile.createDirectories(path);
    }
    return Files.getFileStore(path).getUsableSpace();
  }

  /**
   * Writes a snapshot to a temporary file, syncs it, reads it back, and then renames it.
   *
   * @param label the log index, perhaps followed by the step that the state precedes
   * @param maxBytes largest size, bytes; a larger snapshot fails with {@link SnapshotTooLarge}
   * @return its name
   */
  String write(long nowMillis, String label, long maxBytes, ArchiveSource source)
      throws IOException {
    String name = format().format(Instant.ofEpochMilli(nowMillis)) + "-" + label + ".snap";
    Path temporary = path.resolve(name + UNVERIFIED);
    removeUnverified();
    try {
      try (FileChannel file = PrivateFile.create(temporary);
          OutputStream out = new SyncedFile(file, maxBytes)) {
        source.to(out);
        file.force(true);
      }
      try (InputStream in = Files.newInputStream(temporary)) {
        ArchiveReader.read(in, ArchiveReader.State.IGNORED).requireRestorable();
      } catch (ArchiveCorruption e) {
        throw new IOException("the snapshot was damaged while it was written: " + e.reason(), e);
      }
      Files.move(temporary, path.resolve(name), StandardCopyOption.ATOMIC_MOVE);
      PrivateFile.syncDirectory(path);
    } finally {
      Files.deleteIfExists(temporary);
    }
    // Read all files again from now on: a file that was intact once may be damaged later.
    read.clear();
    return name;
  }

  /** Removes the temporary files of an agent that was killed while it wrote. */
  private void removeUnverified() throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(path, "*.snap" + UNVERIFIED)) {
      for (Path file : files) {
        String name = String.valueOf(file.getFileName());
        if (Name.FORM.matcher(name.substring(0, name.length() - UNVERIFIED.length())).matches()) {
          Files.deleteIfExists(file);
        }
      }
    }
  }

  void remove(List<String> names) throws IOException {
    for (String name : names) {
      Files.deleteIfExists(path.resolve(name));
    }
    if (!names.isEmpty()) {
      PrivateFile.syncDirectory(path);
    }
  }

  /** Why no snapshot can be kept in this directory, and the remedy. */
  String problem(IOException failure) {
    String remedy =
        switch (failure) {
          case SnapshotTooLarge _ ->
              "free up disk space, or set snapshots.directory to a directory on another disk";
          case AccessDeniedException _ ->
              ("make the directory writable for the agent (%s), or set snapshots.directory to"
                      + " another directory")
                  .formatted(
                      ShellWords.of(
                          "install",
                          "-d",
                          "-o",
                          System.getProperty("user.name"),
                          "-m",
                          "0700",
                          path.toString()));
          default -> "correct this, or set snapshots.directory to another directory";
        };
    String why = FileFailure.why(failure);
    String named = path + ": ";
    return "no snapshot can be kept in "
        + (why.startsWith(named) ? why : named + why)
        + "; "
        + remedy;
  }

  /** The same for a disk that does not respond, such as a network file system. */
  String diskTimeout(Duration since) {
    return "no snapshot can be kept in %s: its disk has not answered for %d minutes; repair the disk or its mount, or set snapshots.directory to another directory"
        .formatted(path, since.toMinutes());
  }

  Path path() {
    return path;
  }
}
