package io.discovery.git;

import io.discovery.git.FileKeys.Found;
import io.discovery.git.GitRepository.Commit;
import io.discovery.git.GitRepository.Difference;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The commits that changed one key, newest first. Like the store, it follows the branch: the
 * commits of a merged branch count as their merge commit.
 *
 * @param complete false if older commits were not searched
 */
public record KeyHistory(List<Version> versions, boolean complete) {
  /** Most commits that are searched, which takes some seconds. */
  static final int MAX_COMMITS = 10_000;

  /**
   * What a commit made of the key.
   *
   * @param file path of the file with the key; for a deletion, the file that had it
   * @param value null if the commit deleted the key
   */
  public record Version(Commit commit, String file, byte @Nullable [] value) {}

  /**
   * Searches from a commit backwards. Commits in which a file with the key is broken are passed
   * over, as they were by the store.
   */
  static KeyHistory of(
      GitRepository repository, GitSettings.Mapping mapping, String newest, String key, int limit)
      throws IOException, SyncFailure {
    FileKeys files = new FileKeys(repository, mapping);
    List<Version> versions = new ArrayList<>();
    Commit commit = repository.commit(newest);
    // The oldest commit so far with the value that the key has at this point of the search.
    Version candidate = null;
    for (int searched = 0; commit != null && searched < MAX_COMMITS; searched++) {
      List<Difference> touched = differences(repository, mapping, commit.parent(), commit, key);
      Version here =
          touched.isEmpty() ? null : versionAt(repository, mapping, files, commit, key, touched);
      if (here != null) {
        if (candidate != null && !Arrays.equals(candidate.value(), here.value())) {
          versions.add(candidate);
          if (versions.size() == limit) {
            return new KeyHistory(versions, false);
          }
        }
        candidate = here;
      }
      String parent = commit.parent();
      commit = parent == null ? null : repository.commit(parent);
    }
    if (candidate != null && candidate.value() != null) {
      versions.add(candidate);
    }
    return new KeyHistory(versions, commit == null);
  }

  /** The files that may have the key and differ between the two commits. */
  private static List<Difference> differences(
      GitRepository repository,
      GitSettings.Mapping mapping,
      @Nullable String older,
      Commit newer,
      String key)
      throws IOException, SyncFailure {
    FileKeys files = new FileKeys(repository, mapping);
    List<Difference> found = new ArrayList<>();
    repository.diff(
        older,
        newer.id(),
        mapping,
        directory -> key.startsWith(mapping.prefix() + directory + "/"),
        file -> {
          if (files.mayYield(file.path(), key)) {
            found.add(file);
          }
        });
    return found;
  }

  /** The key in a commit; null if a file that may have it is broken. */
  private static @Nullable Version versionAt(
      GitRepository repository,
      GitSettings.Mapping mapping,
      FileKeys files,
      Commit commit,
      String key,
      List<Difference> touched)
      throws IOException, SyncFailure {
    // Without expansion only one file can have the key.
    for (Difference file :
        mapping.expand() ? differences(repository, mapping, null, commit, key) : touched) {
      String content = file.after();
      Found found;
      try {
        found = content == null ? null : files.read(file.path(), content).get(key);
      } catch (SyncFailure broken) {
        return null;
      }
      if (found != null) {
        return new Version(commit, files.fullPath(file.path()), found.value());
      }
    }
    return new Version(commit, files.fullPath(touched.getFirst().path()), null);
  }
}
