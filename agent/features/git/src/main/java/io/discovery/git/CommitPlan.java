package io.discovery.git;

import io.discovery.catalog.kv.KvStore;
import io.discovery.document.text.Phrases;
import io.discovery.git.FileKeys.Found;
import io.discovery.git.GitRepository.Difference;
import io.discovery.git.part.GitKey;
import io.discovery.git.part.GitRevision;
import io.discovery.git.part.GitSource;
import io.discovery.git.part.GitState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a commit would change in the store. Only keys that differ between the old and the new commit
 * are written, so an edit by hand stays until Git changes that key.
 *
 * @param changes in the order of their keys
 * @param deleted the keys that it deletes
 * @param overwritten the keys that it changes although the source does not own them
 * @param links paths of new or changed symbolic links and submodules, which yield no keys
 * @param rewritten whether the commit in effect is not in the history of this one
 * @param keysBefore number of owned keys before it
 * @param keysAfter number of owned keys after it
 */
public record CommitPlan(
    GitRevision revision,
    List<GitKey> changes,
    List<String> deleted,
    List<String> overwritten,
    List<String> links,
    boolean rewritten,
    int keysBefore,
    int keysAfter) {
  /** Number of keys or paths that a message names. */
  private static final int EXAMPLES = 5;

  /** Digits by which messages name a commit. */
  private static final int SHORT_ID = 12;

  /** Reads the files that differ from the commit in effect, or all if that is not possible. */
  static CommitPlan of(
      GitRepository repository,
      GitSettings.Mapping mapping,
      String head,
      GitSource source,
      KvStore store)
      throws IOException, SyncFailure {
    GitRepository.Commit commit = repository.commit(head);
    if (commit == null) {
      throw new IOException("the fetched commit " + head + " is missing");
    }
    GitRevision old = source.revision();
    boolean known = !old.commit().isEmpty() && repository.commit(old.commit()) != null;
    boolean rewritten =
        !old.commit().isEmpty() && !(known && repository.isAncestor(old.commit(), head));
    boolean incremental = known && old.mapping().equals(mapping.fingerprint());
    Reader reader = new Reader(new FileKeys(repository, mapping), source);
    repository.diff(incremental ? old.commit() : null, head, mapping, _ -> true, reader);
    if (!incremental) {
      reader.dropped.addAll(source.owned().byName().keySet());
    }
    GitRevision revision =
        new GitRevision(
            head,
            SyncFailure.printable(commit.author()),
            commit.timeMillis(),
            SyncFailure.printable(commit.subject()),
            mapping.prefix(),
            mapping.fingerprint());
    return reader.plan(revision, store, rewritten);
  }

  /** Why an operator must accept the commit; empty if there is no reason. */
  String whyWaiting(int maxDeletePercent) {
    List<String> reasons = new ArrayList<>();
    if (rewritten) {
      reasons.add(
          "the commit does not descend from the currently applied commit (after a force"
              + " push, or a change of branch or repository), and changes "
              + changes.size()
              + " keys");
    }
    if (100L * deleted.size() > (long) maxDeletePercent * keysBefore
        || (keysAfter == 0 && keysBefore > 0)) {
      reasons.add(
          "the commit deletes %d of %d keys (%s)"
              .formatted(deleted.size(), keysBefore, examples(deleted)));
    }
    if (!overwritten.isEmpty()) {
      reasons.add(
          "the commit overwrites keys that this Git source did not write (%s)"
              .formatted(examples(overwritten)));
    }
    return String.join("; ", reasons);
  }

  /** The first of these names, for a message. */
  static String examples(Collection<String> names) {
    return Phrases.list(names, EXAMPLES);
  }

  /** The beginning of a commit's id, for a message. */
  static String abbreviated(String commit) {
    return commit.substring(0, Math.min(commit.length(), SHORT_ID));
  }

  /** Collects the keys of the differing files, in their old and in their new version. */
  private static final class Reader implements GitRepository.Visitor {
    private record Wanted(GitKey key, String path, int line) {}

    private final FileKeys files;
    private final GitSource source;
    private final Map<String, Wanted> wanted = new HashMap<>();
    private final Set<String> dropped = new HashSet<>();
    private final List<String> links = new ArrayList<>();
    private long bytes;

    Reader(FileKeys files, GitSource source) {
      this.files = files;
      this.source = source;
    }

    @Override
    public void visit(Difference file) throws IOException, SyncFailure {
      String before = file.before();
      String after = file.after();
      if (before != null) {
        dropped.addAll(files.read(file.path(), before).keySet());
      }
      if (file.link()) {
        links.add(files.fullPath(file.path()));
      }
      if (after == null) {
        return;
      }
      if (!file.validName()) {
        throw SyncFailure.ofFile(
            files.fullPath(file.path()),
            0,
            "the name is not valid UTF-8; rename the file, or add it to \"exclude\"");
      }
      for (Map.Entry<String, Found> each : files.read(file.path(), after).entrySet()) {
        GitKey key = new GitKey(each.getKey(), each.getValue().value());
        GitKey old = source.owned().byName().get(key.key());
        files.checkForHiera(file.path(), each.getValue().value(), old == null ? null : old.value());
        Wanted next = new Wanted(key, file.path(), each.getValue().line());
        Wanted first = wanted.put(key.key(), next);
        if (first != null) {
          throw collision(next, files.fullPath(first.path()));
        }
        bytes += GitKey.bytes(key);
        // Before all files are read, so that the memory is bounded.
        requireSize(wanted.size(), bytes);
      }
    }

    private SyncFailure collision(Wanted at, String other) {
      return SyncFailure.ofFile(
          files.fullPath(at.path()),
          at.line(),
          "the key %s also comes from %s; keep one of the two".formatted(at.key().key(), other));
    }

    private static void requireSize(int keys, long bytes) throws SyncFailure {
      if (keys > GitState.MAX_KEYS || bytes > GitState.MAX_BYTES) {
        throw new SyncFailure(
            SyncFailure.Kind.SIZE,
            ("the files yield more than %d keys or %d MiB; select fewer files with \"path\""
                    + " or \"exclude\"")
                .formatted(GitState.MAX_KEYS, GitState.MAX_BYTES >> 20));
      }
    }

    CommitPlan plan(GitRevision revision, KvStore store, boolean rewritten) throws SyncFailure {
      Map<String, GitKey> owned = source.owned().byName();
      List<GitKey> changes = new ArrayList<>();
      for (Wanted each : wanted.values()) {
        GitKey old = owned.get(each.key().key());
        if (old != null && !dropped.contains(old.key())) {
          throw collision(each, "another file");
        }
        if (!each.key().equals(old)) {
          changes.add(each.key());
        }
      }
      for (String key : dropped) {
        if (!wanted.containsKey(key) && owned.containsKey(key)) {
          changes.add(new GitKey(key, null));
        }
      }
      changes.sort(Comparator.comparing(GitKey::key));
      List<String> deleted = new ArrayList<>();
      List<String> overwritten = new ArrayList<>();
      int keys = owned.size();
      long total = source.owned().bytes();
      for (GitKey each : changes) {
        GitKey old = owned.get(each.key());
        total += (each.value() == null ? 0 : GitKey.bytes(each)) - GitKey.bytes(old);
        if (each.value() == null) {
          deleted.add(each.key());
          keys--;
        } else if (old == null) {
          keys++;
          if (store.get(each.key()).isPresent() && !each.isIn(store)) {
            overwritten.add(each.key());
          }
        }
      }
      requireSize(keys, total);
      return new CommitPlan(
          revision, changes, deleted, overwritten, links, rewritten, owned.size(), keys);
    }
  }
}
