package io.discovery.config;

import io.discovery.catalog.AclPolicy;
import io.discovery.config.PolicyReader.Entry;
import io.discovery.document.DocumentException;
import io.discovery.document.Documents;
import io.discovery.document.Fields;
import io.discovery.document.Keys;
import io.discovery.document.Problem;
import io.discovery.document.Problems;
import io.discovery.document.Value;
import io.discovery.localstate.definition.DefinitionPermissions;
import io.discovery.localstate.definition.DefinitionSet.PathState;
import io.discovery.localstate.definition.SourceKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Determines which policies the files declare. A file is accepted or refused as a whole, because
 * one of its policies may deny what another grants. The result depends only on the present files:
 * the last good policies of a broken file are in the replicated state, where they survive a
 * restart. Unlike a definition, a policy that a Puppet run removes ends at once.
 *
 * <p>Deterministic; used by one thread.
 */
public final class PolicyFiles {
  /**
   * What the files declare.
   *
   * @param policies those of the accepted files
   * @param brokenPaths files and directories whose policies are unknown and must stay as they are
   */
  public record Declared(List<AclPolicy> policies, Set<String> brokenPaths) {
    public static final Declared NOTHING = new Declared(List.of(), Set.of());
  }

  /** A file with the key {@code policies}; it has no entries if it is broken. */
  private record OfFile(PathState.Contents contents, List<Entry> entries, List<Problem> problems) {}

  private final SortedMap<String, OfFile> byPath = new TreeMap<>();
  private final Set<String> broken = new HashSet<>();
  private Map<String, List<Problem>> duplicates = Map.of();

  /**
   * Reads the policies of changed files.
   *
   * @return the changes with the problems of their policies, and the unchanged files in which a
   *     name has become a duplicate or is none any more
   */
  public SortedMap<String, PathState> observe(SortedMap<String, PathState> changes) {
    changes.forEach(
        (path, state) -> {
          byPath.remove(path);
          boolean known =
              switch (state) {
                case PathState.Contents contents -> read(path, contents);
                case PathState.Unreadable _ -> false;
                case PathState.Gone _ -> true;
              };
          if (known) {
            broken.remove(path);
          } else {
            broken.add(path);
          }
        });
    Map<String, List<Problem>> before = duplicates;
    duplicates = findDuplicates();
    SortedMap<String, PathState> evaluated = new TreeMap<>(changes);
    byPath.forEach(
        (path, file) -> {
          if (changes.containsKey(path)
              || !Objects.equals(before.get(path), duplicates.get(path))) {
            List<Problem> all = new ArrayList<>(file.contents().otherProblems());
            all.addAll(problemsOf(path));
            evaluated.put(path, file.contents().otherProblems(all));
          }
        });
    return evaluated;
  }

  /** Returns whether the policies of the file are known. */
  private boolean read(String path, PathState.Contents contents) {
    Value.Obj top;
    try {
      top = Documents.readObject(path, contents.bytes());
    } catch (DocumentException e) {
      // The reader of the definitions in the same file reports the problem.
      return false;
    }
    // An unknown key may be a misspelled "policies", or a line with the wrong indentation.
    boolean knownKeys =
        top.members().keySet().stream()
            .allMatch(
                key ->
                    SourceKind.DEFINITION_KEYS.contains(Keys.fold(key))
                        || ConfigKeys.find(key) != null);
    if (top.members().keySet().stream().noneMatch(PolicyFiles::isKey)) {
      return knownKeys;
    }
    Problems problems = new Problems(path);
    Fields fields = Fields.of(top, problems);
    fields.known(ConfigKeys.names()).known(SourceKind.DEFINITION_KEYS).finish();
    DefinitionPermissions trust = contents.trust();
    if (!trust.commands()) {
      // Policies require the same permissions of a file as commands.
      fields.refuse(
          PolicyReader.KEY,
          trust.reason().replaceFirst("^commands", PolicyReader.KEY),
          trust.remedy().replace("\"args\"", "\"policies\""));
    }
    List<Entry> entries = PolicyReader.readAll(top, problems);
    byPath.put(path, new OfFile(contents, problems.none() ? entries : List.of(), problems.all()));
    return problems.none();
  }

  /** Whether this is the key of policies, in any spelling. */
  static boolean isKey(String key) {
    return Keys.fold(key).equals(PolicyReader.KEY);
  }

  /** Both files with a name are refused, so that the order of paths never decides about access. */
  private Map<String, List<Problem>> findDuplicates() {
    Map<String, Entry> byName = new HashMap<>();
    List<Problem> found = new ArrayList<>();
    for (OfFile file : byPath.values()) {
      for (Entry entry : file.entries()) {
        Entry other = byName.put(entry.foldedName(), entry);
        if (other != null) {
          found.add(entry.duplicateOf(other));
          found.add(other.duplicateOf(entry));
        }
      }
    }
    return found.stream().collect(Collectors.groupingBy(Problem::source));
  }

  private List<Problem> problemsOf(String path) {
    OfFile file = byPath.get(path);
    List<Problem> all = duplicates.getOrDefault(path, file == null ? List.of() : file.problems());
    return all.subList(0, Math.min(all.size(), Problems.MAX_KEPT));
  }

  /**
   * What all files declare.
   *
   * @param missingDirectories are reported as unreadable, but their policies count as removed
   */
  public Declared declared(Set<String> missingDirectories) {
    Set<String> unknown = new HashSet<>(broken);
    unknown.addAll(duplicates.keySet());
    unknown.removeAll(missingDirectories);
    List<AclPolicy> policies =
        byPath.values().stream()
            .flatMap(file -> file.entries().stream())
            .map(Entry::policy)
            .filter(policy -> !unknown.contains(policy.file()))
            .toList();
    return new Declared(policies, Set.copyOf(unknown));
  }

  /** Whether the problem is one of a policy, not of a definition in the same file. */
  public boolean isOfPolicy(Problem problem) {
    return problemsOf(problem.source()).contains(problem);
  }
}
