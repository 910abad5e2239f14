package io.discovery.git;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The clone of one branch. All methods block; used by one thread. An {@link IOException} means that
 * the clone is damaged, so that it should be made anew.
 */
public interface GitRepository extends AutoCloseable {
  /** Opens clones. */
  interface Opener {
    /** Opens the bare clone in the directory, and creates it if necessary. */
    GitRepository open(Path directory, GitSettings.Remote remote) throws IOException, SyncFailure;
  }

  /**
   * A commit.
   *
   * @param timeMillis time of the commit, ms since the epoch
   * @param parent id of its first parent; null if it has none
   */
  record Commit(
      String id, String author, long timeMillis, String subject, @Nullable String parent) {}

  /**
   * A path that differs between two commits.
   *
   * @param path relative to the mapping's directory
   * @param validName whether the path is valid UTF-8
   * @param before id of its content in the older commit; null if it was no regular file there
   * @param after the same for the newer commit
   * @param link whether it is a symbolic link or a submodule in the newer commit
   */
  record Difference(
      String path,
      boolean validName,
      @Nullable String before,
      @Nullable String after,
      boolean link) {}

  /** Receives differences. */
  interface Visitor {
    void visit(Difference difference) throws IOException, SyncFailure;
  }

  /** Fetches the branch, and returns the id of its newest commit. */
  String fetch() throws IOException, SyncFailure;

  /** The commit with this id; null if the clone does not have it. */
  @Nullable Commit commit(String id) throws IOException;

  /** Whether the first commit is in the history of the second, or is the same. */
  boolean isAncestor(String older, String newer) throws IOException;

  /** Whether the path is a directory in the commit; the empty path is its root. */
  boolean hasDirectory(String commit, String path) throws IOException;

  /**
   * Visits the paths that differ in the mapping's directory and are not excluded.
   *
   * @param older null: all paths of {@code newer} differ
   * @param directories whether a directory is searched, by its path
   */
  void diff(
      @Nullable String older,
      String newer,
      GitSettings.Mapping mapping,
      Predicate<String> directories,
      Visitor visitor)
      throws IOException, SyncFailure;

  /** The content with this id; null if it has more than {@code maxBytes}. */
  byte @Nullable [] read(String id, int maxBytes) throws IOException;

  @Override
  void close();
}
