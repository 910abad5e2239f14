package io.discovery.config.schema;

import io.discovery.document.Fields;
import io.discovery.document.Position;
import io.discovery.document.Problem;
import io.discovery.document.Problems;
import io.discovery.document.Value;
import io.discovery.localstate.definition.DefinitionPermissions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The objects under one top-level key. A file is accepted or refused as a whole. Only files that
 * nobody but root and the agent's user can write are accepted.
 */
record EntryFiles<T>(
    String key,
    int limit,
    Function<Fields, T> reader,
    BiFunction<T, T, String> conflict,
    boolean awaitsRun)
    implements DeclarationKind<EntryFiles.Entry<T>, Entries<T>> {
  record Entry<T>(T value, String path, Position at, String key) {}

  @Override
  public Reading<Entry<T>> read(
      String path, Value.Obj top, DefinitionPermissions trust, List<Entry<T>> lastGood) {
    if (!top.has(key)) {
      return new Reading<>(true, List.of(), List.of());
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
    return new Reading<>(problems.none(), entries, problems.all());
  }

  /** The objects under the key: a list of them, or a single one. */
  private List<Fields> objects(Fields top) {
    return top.raw(key) instanceof Value.Obj one
        ? List.of(Fields.of(one, key, top.problems()))
        : top.children(key);
  }

  @Override
  public boolean replaces(Entry<T> declared, Entry<T> removed) {
    return !conflict.apply(declared.value(), removed.value()).isEmpty();
  }

  /** Of two entries in conflict, the one that is read first is in effect. */
  @Override
  public Combined<Entries<T>> combine(List<OfFile<Entry<T>>> files) {
    List<Entry<T>> accepted = new ArrayList<>();
    List<Problem> conflicts = new ArrayList<>();
    List<Entry<T>> entries = new ArrayList<>();
    Set<String> refused = new HashSet<>();
    for (OfFile<Entry<T>> file : files) {
      entries.addAll(file.items());
      if (file.status() == Status.REFUSED) {
        refused.add(file.path());
      }
    }
    for (Entry<T> entry : entries) {
      String why = obstacle(entry, accepted);
      if (why.isEmpty()) {
        accepted.add(entry);
      } else {
        String remedy =
            accepted.size() < limit ? "change or remove one of them" : "remove an entry";
        conflicts.add(new Problem(entry.path(), entry.at(), entry.key(), "", why, remedy));
      }
    }
    return new Combined<>(
        new Entries<>(accepted.stream().map(Entry::value).toList(), Set.copyOf(refused)),
        conflicts);
  }

  private String obstacle(Entry<T> entry, List<Entry<T>> accepted) {
    for (Entry<T> other : accepted) {
      String why = conflict.apply(entry.value(), other.value());
      if (!why.isEmpty()) {
        return why + " the entry at " + other.path() + ":" + other.at().line();
      }
    }
    return accepted.size() < limit ? "" : "there are more than " + limit + " entries";
  }

  @Override
  public String subject() {
    return key;
  }
}
