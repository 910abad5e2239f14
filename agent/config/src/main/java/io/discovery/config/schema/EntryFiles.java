package io.discovery.config.schema;

import io.discovery.document.Fields;
import io.discovery.document.Position;
import io.discovery.document.Problem;
import io.discovery.document.Problems;
import io.discovery.document.Value;
import io.discovery.localstate.definition.DefinitionPermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Determines which entries the files declare under one top-level key. Like a definition, an entry
 * takes effect without a reload, and the last good entries of a broken file stay in effect. Only
 * files that nobody but root and the agent's user can write are accepted.
 */
final class EntryFiles<T> implements FileFollower<Entries<T>> {
  private record Entry<T>(T value, String path, Position at, String key) {}

  private final String key;
  private final int limit;
  private final Function<Fields, T> reader;
  private final BiFunction<T, T, String> conflict;
  private final SortedMap<String, List<Entry<T>>> lastGood = new TreeMap<>();
  private final Set<String> refused = new HashSet<>();
  private Entries<T> inEffect = new Entries<>(List.of(), Set.of());

  EntryFiles(String key, int limit, Function<Fields, T> reader, BiFunction<T, T, String> conflict) {
    this.key = key;
    this.limit = limit;
    this.reader = reader;
    this.conflict = conflict;
  }

  @Override
  public List<Problem> read(String path, Value.Obj top, DefinitionPermissions trust) {
    refused.remove(path);
    if (!top.has(key)) {
      lastGood.remove(path);
      return List.of();
    }
    Problems problems = new Problems(path);
    Fields fields = Fields.ofFile(top, problems);
    List<Entry<T>> entries = new ArrayList<>();
    for (Fields each : objects(fields)) {
      entries.add(new Entry<>(reader.apply(each), path, each.at(), each.path()));
      each.finish();
    }
    if (!entries.isEmpty() && !trust.commands()) {
      fields.refuse(
          key,
          trust.reason().replaceFirst("^commands", "these entries"),
          trust.remedy().replace("\"args\"", '"' + key + '"'));
    }
    if (problems.none()) {
      lastGood.put(path, entries);
    } else {
      refused.add(path);
    }
    return problems.all();
  }

  /** The objects under the key: a list of them, or a single one. */
  private List<Fields> objects(Fields top) {
    return top.raw(key) instanceof Value.Obj one
        ? List.of(Fields.of(one, key, top.problems()))
        : top.children(key);
  }

  @Override
  public void unreadable(String path) {
    refused.remove(path);
  }

  @Override
  public void removed(long now, String path) {
    refused.remove(path);
    lastGood.remove(path);
  }

  /** Of two entries in conflict, the one that is read first is in effect. */
  @Override
  public List<Problem> resolve(Comparator<String> order) {
    List<Entry<T>> accepted = new ArrayList<>();
    List<Problem> conflicts = new ArrayList<>();
    List<Entry<T>> entries =
        lastGood.values().stream()
            .flatMap(List::stream)
            .sorted(Comparator.comparing(Entry::path, order))
            .toList();
    for (Entry<T> entry : entries) {
      String why = conflict(entry, accepted);
      if (why.isEmpty()) {
        accepted.add(entry);
      } else {
        String remedy =
            accepted.size() < limit ? "change or remove one of them" : "remove an entry";
        conflicts.add(new Problem(entry.path(), entry.at(), entry.key(), "", why, remedy));
      }
    }
    inEffect = new Entries<>(accepted.stream().map(Entry::value).toList(), Set.copyOf(refused));
    return conflicts;
  }

  private String conflict(Entry<T> entry, List<Entry<T>> accepted) {
    for (Entry<T> other : accepted) {
      String why = conflict.apply(entry.value(), other.value());
      if (!why.isEmpty()) {
        return why + " the entry at " + other.path() + ":" + other.at().line();
      }
    }
    return accepted.size() < limit ? "" : "there are more than " + limit + " entries";
  }

  @Override
  public Entries<T> inEffect() {
    return inEffect;
  }

  @Override
  public String subject() {
    return key;
  }
}
