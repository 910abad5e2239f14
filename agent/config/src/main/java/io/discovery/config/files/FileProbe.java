package io.discovery.config.files;

import io.discovery.document.JsonDocument;
import io.discovery.document.Position;
import io.discovery.document.Problem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Examines one path without being blocked by it: only regular files of limited size are opened,
 * after {@code stat}.
 */
final class FileProbe {
  private static final String ATTRIBUTES = "unix:mode,dev,ino,size,lastModifiedTime,ctime";

  /** The type bits of {@code st_mode} and their values, inode(7). */
  private static final int TYPE = 0xf000;

  private static final int REGULAR = 0x8000;
  private static final int DIRECTORY = 0x4000;
  private static final int FIFO = 0x1000;
  private static final int SOCKET = 0xc000;

  /** Longest chain of links that Linux follows, path_resolution(7). */
  private static final int MAX_LINKS = 40;

  private FileProbe() {}

  /** Attributes that show a change of a file without reading it. */
  record Stat(long device, long inode, long size, FileTime modified, FileTime changed) {}

  /**
   * Examines a path without opening it.
   *
   * @throws IOException also if it is not a regular file of limited size; see {@link #problemOf}
   */
  static Stat stat(Path path) throws IOException {
    Map<String, Object> attributes = Files.readAttributes(path, ATTRIBUTES);
    int type = number(attributes, "mode").intValue() & TYPE;
    long size = number(attributes, "size").longValue();
    if (type != REGULAR) {
      throw new Unusable("is " + word(type) + ", not a file", "move or rename it");
    }
    if (size > JsonDocument.MAX_BYTES) {
      throw new Unusable(
          "has " + size + " bytes, more than the limit of " + JsonDocument.MAX_BYTES,
          "split the file, or move data that is not a definition out of it");
    }
    return new Stat(
        number(attributes, "dev").longValue(),
        number(attributes, "ino").longValue(),
        size,
        time(attributes, "lastModifiedTime"),
        time(attributes, "ctime"));
  }

  /** Something that exists, but is not read. */
  private static final class Unusable extends IOException {
    private static final long serialVersionUID = 1L;
    private final String remedy;

    Unusable(String reason, String remedy) {
      super(reason);
      this.remedy = remedy;
    }
  }

  private static Number number(Map<String, Object> attributes, String name) {
    return (Number) Objects.requireNonNull(attributes.get(name));
  }

  private static FileTime time(Map<String, Object> attributes, String name) {
    return (FileTime) Objects.requireNonNull(attributes.get(name));
  }

  /**
   * Reads at most one byte more than a document may have; the caller refuses such a content. The
   * JDK has no {@code O_NONBLOCK}, so a FIFO that replaces the file after {@link #stat} would block
   * the reader. Only a user who may write the directory can do that.
   */
  static byte[] read(Path path) throws IOException {
    try (InputStream in = Files.newInputStream(path)) {
      return in.readNBytes(JsonDocument.MAX_BYTES + 1);
    }
  }

  /** Why a path could not be examined or read; null if there is nothing at the path. */
  static @Nullable Problem problemOf(Path path, IOException failure) {
    boolean link = Files.isSymbolicLink(path);
    return switch (failure) {
      case Unusable it -> problem(path, reason(it), it.remedy);
      case NoSuchFileException _ when !link -> null;
      case NoSuchFileException _ ->
          problem(
              path, "is a link to a missing file", "remove the link, or create what it points to");
      case AccessDeniedException _ ->
          problem(
              path,
              "cannot be read by the agent's user",
              "use chmod or chown to let that user read the file and enter the directories above"
                  + " it");
      case IOException _ when link && loops(path) ->
          problem(path, "is a link that leads back to itself", "remove the link");
      default ->
          problem(
              path,
              "could not be read: " + reason(failure),
              "check the file, its path and its disk");
    };
  }

  /** A problem of a whole file or directory. */
  static Problem problem(Path path, String reason, String remedy) {
    return new Problem(path.toString(), Position.START, "", "", reason, remedy);
  }

  private static boolean loops(Path path) {
    Path at = path;
    for (int i = 0; i < MAX_LINKS; i++) {
      if (!Files.isSymbolicLink(at)) {
        return Files.notExists(at, LinkOption.NOFOLLOW_LINKS);
      }
      try {
        at = at.resolveSibling(Files.readSymbolicLink(at));
      } catch (IOException e) {
        return false;
      }
    }
    return true;
  }

  static String reason(IOException failure) {
    String reason =
        failure instanceof FileSystemException system ? system.getReason() : failure.getMessage();
    return reason == null ? failure.getClass().getSimpleName() : reason;
  }

  private static String word(int type) {
    return switch (type) {
      case DIRECTORY -> "a directory";
      case FIFO -> "a FIFO";
      case SOCKET -> "a socket";
      default -> "a device";
    };
  }
}
