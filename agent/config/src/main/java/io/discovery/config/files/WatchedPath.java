package io.discovery.config.files;

import io.discovery.document.FileFormat;
import io.discovery.document.Problem;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A path of the agent's configuration: a directory with definitions, or a single file.
 *
 * @param path absolute
 * @param single whether the path is a single file
 * @param format of its files
 */
record WatchedPath(Path path, boolean single, FileFormat format) {
  /** Most files that are read in a directory; this bounds memory and the time of a scan. */
  static final int MAX_FILES = 10_000;

  /** Tells a directory from a file. A path that does not exist yet is a file if its name fits. */
  static WatchedPath of(Path path, FileFormat format) {
    Path absolute = path.toAbsolutePath().normalize();
    boolean directory =
        Files.isDirectory(absolute)
            || (Files.notExists(absolute) && !isDefinition(absolute, FileFormat.BY_NAME));
    return new WatchedPath(absolute, !directory, format);
  }

  /** Whether a file of the directory is read. */
  boolean isDefinition(Path file) {
    // Without an extension to go by, only the file system tells what is a subdirectory.
    return isDefinition(file, format) && (format == FileFormat.BY_NAME || !Files.isDirectory(file));
  }

  /** Whether the name fits the format and is not hidden, as a shell would match it. */
  private static boolean isDefinition(Path path, FileFormat format) {
    Path name = path.getFileName();
    if (name == null) {
      return false;
    }
    String text = name.toString();
    return format.includes(text) && !text.startsWith(".");
  }

  /** The directory that contains the files. */
  Path directory() {
    Path parent = path.getParent();
    return single && parent != null ? parent : path;
  }

  /** Whether the name of the path makes it one of the files. */
  boolean covers(Path file) {
    return single ? file.equals(path) : path.equals(file.getParent()) && isDefinition(file);
  }

  /** Sorts the paths of files by the order of their roots, then by name. */
  static Comparator<String> order(List<WatchedPath> roots) {
    return Comparator.<String>comparingInt(file -> position(roots, Path.of(file)))
        .thenComparing(Comparator.naturalOrder());
  }

  private static int position(List<WatchedPath> roots, Path file) {
    int at = 0;
    while (at < roots.size() && !roots.get(at).covers(file)) {
      at++;
    }
    return at;
  }

  /** The result of listing the files. */
  sealed interface Listing {
    /**
     * The files.
     *
     * @param problem of the directory, which could be listed nevertheless
     */
    record Files(TreeSet<Path> files, @Nullable Problem problem) implements Listing {}

    /** The directory does not exist. */
    record Missing() implements Listing {}

    /** The directory exists, but cannot be listed. */
    record Unlistable(Problem problem) implements Listing {}
  }

  /** Lists the files. */
  Listing list() {
    TreeSet<Path> files = new TreeSet<>();
    if (single) {
      files.add(path);
      return new Listing.Files(files, null);
    }
    try (DirectoryStream<Path> stream = Files.newDirectoryStream(path, this::isDefinition)) {
      for (Path file : stream) {
        if (files.size() == MAX_FILES) {
          return new Listing.Files(files, tooMany());
        }
        files.add(file);
      }
      return new Listing.Files(files, null);
    } catch (NoSuchFileException e) {
      return new Listing.Missing();
    } catch (NotDirectoryException e) {
      return new Listing.Unlistable(
          FileProbe.problem(
              path, "is no longer a directory", "make it a directory, or restart the agent"));
    } catch (DirectoryIteratorException e) {
      return unlistable(Objects.requireNonNull(e.getCause()));
    } catch (IOException e) {
      return unlistable(e);
    }
  }

  private Problem tooMany() {
    return FileProbe.problem(
        path,
        "contains more than "
            + MAX_FILES
            + " definition files, and those beyond this limit are not read",
        "put several definitions into one file, under the keys \"services\" and \"checks\"");
  }

  private Listing unlistable(IOException failure) {
    Problem problem = FileProbe.problemOf(path, failure);
    return problem == null ? new Listing.Missing() : new Listing.Unlistable(problem);
  }

  /** The problem that is reported if the directory remains missing. */
  Problem missing() {
    return FileProbe.problem(
        path, "does not exist", "create the directory, or remove it from -config-dir");
  }
}
