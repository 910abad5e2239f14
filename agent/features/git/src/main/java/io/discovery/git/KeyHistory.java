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
    Search search = new Search(repository, mapping, new FileKeys(repository, mapping), key);
    List<Version> versions = new ArrayList<>();
    Commit commit = repository.commit(newest);
    // The oldest commit so far with the value that the key has at this point of the search.
    Version candidate = null;
    for (int searched = 0; commit != null && searched < MAX_COMMITS; searched++) {
      Version here = search.versionAt(commit);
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

  private record Search(
      GitRepository repository, GitSettings.Mapping mapping, FileKeys files, String key) {
    /**
     * The key in a commit; null if that changes no file that may have it, or such a file is broken.
     */
    @Nullable Version versionAt(Commit commit) throws IOException, SyncFailure {
      List<Difference> touched = differences(commit.parent(), commit);
      if (touched.isEmpty()) {
        return null;
      }
      // Without expansion only one file can have the key.
      for (Difference file : mapping.expand() ? differences(null, commit) : touched) {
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

    /** The files that may have the key and differ between the two commits. */
    private List<Difference> differences(@Nullable String older, Commit newer)
        throws IOException, SyncFailure {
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
  }
}
