package io.discovery.git.part;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.values.SortedMaps;
import io.discovery.catalog.values.Versioned;
import io.discovery.invariant.Invariant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePSet;

/** Applies the commands of {@link GitCommands}. */
public final class GitChange {
  /**
   * Above this many changed keys, comparing every watch with its index costs less than looking up
   * the watches of each key.
   */
  private static final int MAX_TOPICS = 4096;

  private final Snapshot at;
  private final String name;
  private final GitSource source;

  private GitChange(Snapshot at, String name) {
    this.at = at;
    this.name = name;
    source = GitState.in(at).source(name);
  }

  /**
   * Applies the command.
   *
   * @param at the state before the command, at its index and time
   */
  public static ApplyResult apply(Snapshot at, GitCommands command) {
    GitChange change = new GitChange(at, command.source());
    GitState git = GitState.in(at);
    boolean known = git.sources().containsKey(command.source());
    if (!known && git.sources().size() >= GitState.MAX_SOURCES) {
      return ApplyResult.refused(
          at,
          ("the cluster already has the maximum of %d Git sources; remove one with \"discovery git"
                  + " forget\"")
              .formatted(GitState.MAX_SOURCES));
    }
    return switch (command) {
      case GitCommands.Stage c -> change.stage(c);
      case GitCommands.Publish c -> change.publish(c);
      case GitCommands.Report c -> change.report(c);
      case GitCommands.Reset _ -> known ? change.reset() : ApplyResult.done(at);
      case GitCommands.Forget c ->
          ApplyResult.done(at.with(new GitState(git.sources().minus(c.source()))));
    };
  }

  private ApplyResult stage(GitCommands.Stage c) {
    if (c.termStart() != at.termStart() || (c.part() != 0 && c.part() != source.staged().parts())) {
      return ApplyResult.conflict(at);
    }
    GitSource.Keys changes = c.part() == 0 ? GitSource.Keys.NONE : source.staged().changes();
    for (GitKey each : c.changes()) {
      changes = changes.plus(each);
    }
    // A commit may delete all old keys and add as many new ones.
    if (changes.byName().size() > 2 * GitState.MAX_KEYS
        || changes.bytes() > 2 * GitState.MAX_BYTES) {
      return ApplyResult.refused(
          at, "the commit changes more keys or bytes than are allowed for one Git source");
    }
    return ApplyResult.done(with(source.with(new GitSource.Staged(c.part() + 1, changes))));
  }

  private ApplyResult publish(GitCommands.Publish c) {
    if (c.termStart() != at.termStart()) {
      // What is staged belongs to the present leader.
      return ApplyResult.conflict(at);
    }
    GitSource.Staged staged = c.parts() == 0 ? GitSource.Staged.NONE : source.staged();
    Collection<GitKey> changes = staged.changes().byName().values();
    if (c.baseIndex() != source.index()
        || c.parts() != staged.parts()
        || (!c.overwrite() && changes.stream().anyMatch(this::overwritesOther))) {
      return ApplyResult.conflict(with(source.with(GitSource.Staged.NONE)));
    }
    GitState git = GitState.in(at);
    TreeMap<String, GitKey> owned = new TreeMap<>();
    List<String> released = new ArrayList<>();
    List<GitKey> effective = new ArrayList<>();
    PSortedSet<String> edited = source.edited();
    long bytes = source.owned().bytes();
    for (GitKey change : changes) {
      GitKey old = source.owned().byName().get(change.key());
      if (change.value() != null) {
        owned.put(change.key(), sharing(change));
        bytes += GitKey.bytes(change);
        git = old == null ? withoutOwner(git, change.key()) : git;
      } else if (old != null) {
        released.add(change.key());
      } else {
        continue;
      }
      bytes -= GitKey.bytes(old);
      edited = edited.minus(change.key());
      effective.add(change);
    }
    GitSource.Keys keys =
        new GitSource.Keys(
            SortedMaps.plusAll(source.owned().byName().minusAll(released), owned), bytes);
    GitSource next =
        new GitSource(c.revision(), at.index(), keys, edited, null, GitSource.Staged.NONE);
    return written(at.with(git.with(name, next)), effective);
  }

  private boolean overwritesOther(GitKey change) {
    return change.value() != null
        && !source.owned().byName().containsKey(change.key())
        && at.kv().find(change.key()) != null
        && !change.isIn(at.kv());
  }

  /** Uses the array of the store if that has the value already, so that it is in memory once. */
  private GitKey sharing(GitKey change) {
    Versioned<KvEntry> stored = at.kv().find(change.key());
    return stored != null && change.isIn(at.kv())
        ? new GitKey(stored.value().key(), stored.value().value())
        : change;
  }

  private static GitState withoutOwner(GitState git, String key) {
    return git.map(other ->
        other.owned().byName().containsKey(key)
            ? other.with(other.owned().minus(key), other.edited().minus(key))
            : other);
  }

  private ApplyResult report(GitCommands.Report c) {
    GitProblem problem = c.problem();
    GitSource.Reported before = source.problem();
    long since = before == null ? at.clusterTime() : before.sinceMillis();
    return ApplyResult.done(
        with(
            source
                .with(GitSource.Staged.NONE)
                .withProblem(problem == null ? null : new GitSource.Reported(problem, since))));
  }

  private ApplyResult reset() {
    List<GitKey> changes = new ArrayList<>();
    for (String key : source.edited()) {
      changes.add(Invariant.present(source.owned().byName().get(key), "an edited key is owned"));
    }
    return written(with(source.with(source.owned(), TreePSet.empty())), changes);
  }

  /** Writes the changes to the store. As with any write, a key keeps its lock; also its flags. */
  private static ApplyResult written(Snapshot at, List<GitKey> changes) {
    TreeMap<String, Versioned<KvEntry>> stored = new TreeMap<>();
    List<String> deleted = new ArrayList<>();
    for (GitKey change : changes) {
      byte[] value = change.value();
      Versioned<KvEntry> old = at.kv().find(change.key());
      if (value == null) {
        if (old != null) {
          deleted.add(change.key());
        }
      } else if (old == null) {
        KvEntry entry = new KvEntry(change.key(), value, 0, 0, "");
        stored.put(change.key(), new Versioned<>(entry, at.index(), at.index()));
      } else if (!change.isIn(at.kv())) {
        KvEntry entry = old.value().withValue(value);
        stored.put(change.key(), new Versioned<>(entry, old.createIndex(), at.index()));
      }
    }
    Set<Topic> topics = new HashSet<>();
    if (stored.size() + deleted.size() > MAX_TOPICS) {
      topics.add(new Topic.Everything());
    } else {
      stored.keySet().forEach(key -> topics.add(new Topic.Key(key)));
      deleted.forEach(key -> topics.add(new Topic.Key(key)));
    }
    KvStore kv = deleted.isEmpty() ? at.kv() : at.kv().minus(deleted, at.index());
    return new ApplyResult(
        at.with(stored.isEmpty() ? kv : kv.withSameHolders(stored)), Command.Result.DONE, topics);
  }

  private Snapshot with(GitSource next) {
    return at.with(GitState.in(at).with(name, next));
  }
}
