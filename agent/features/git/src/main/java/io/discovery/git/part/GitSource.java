package io.discovery.git.part;

import io.discovery.catalog.kv.KvStore;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * What one synchronisation from Git has written to the key/value store.
 *
 * @param revision the commit in effect
 * @param index index at which it took effect; 0 before the first commit
 * @param owned the keys of that commit with its values. The source changes no other key. The arrays
 *     are those of the store, unless a key was edited
 * @param edited the owned keys that are missing in the store or have another value there; derived
 * @param problem why a newer commit is not in effect, and since which cluster time; null if none
 * @param staged changes that readers do not see yet
 */
public record GitSource(
    GitRevision revision,
    long index,
    Keys owned,
    PSortedSet<String> edited,
    @Nullable Reported problem,
    Staged staged) {
  /** A source that has written nothing. */
  public static final GitSource NEW =
      new GitSource(GitRevision.NONE, 0, Keys.NONE, TreePSet.empty(), null, Staged.NONE);

  /**
   * Keys by name.
   *
   * @param bytes sum of {@link GitKey#bytes}
   */
  public record Keys(PSortedMap<String, GitKey> byName, long bytes) {
    static final Keys NONE = new Keys(TreePMap.empty(), 0);

    Keys plus(GitKey key) {
      long growth = GitKey.bytes(key) - GitKey.bytes(byName.get(key.key()));
      return new Keys(byName.plus(key.key(), key), bytes + growth);
    }

    Keys minus(String key) {
      return new Keys(byName.minus(key), bytes - GitKey.bytes(byName.get(key)));
    }
  }

  /**
   * The changes of a commit that have arrived so far.
   *
   * @param parts number of {@link GitCommands.Stage} commands
   */
  public record Staged(int parts, Keys changes) {
    static final Staged NONE = new Staged(0, Keys.NONE);
  }

  /**
   * A problem and its beginning.
   *
   * @param sinceMillis cluster time since which the source has had a problem without interruption
   */
  public record Reported(GitProblem what, long sinceMillis) {}

  GitSource with(Staged other) {
    return new GitSource(revision, index, owned, edited, problem, other);
  }

  GitSource with(Keys otherOwned, PSortedSet<String> otherEdited) {
    return new GitSource(revision, index, otherOwned, otherEdited, problem, staged);
  }

  GitSource withProblem(@Nullable Reported other) {
    return new GitSource(revision, index, owned, edited, other, staged);
  }

  /** Compares one key with the store; the same object if that changes nothing. */
  GitSource compared(String key, KvStore store) {
    GitKey wanted = owned.byName().get(key);
    boolean differs = wanted != null && !wanted.isIn(store);
    return differs == edited.contains(key)
        ? this
        : with(owned, differs ? edited.plus(key) : edited.minus(key));
  }
}
