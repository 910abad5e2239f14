package io.discovery.config.keys;

import io.discovery.catalog.acl.AclPolicy;
import io.discovery.config.keys.PolicyReader.Entry;
import io.discovery.config.schema.ConfigSchema;
import io.discovery.config.schema.FileFollower;
import io.discovery.document.Fields;
import io.discovery.document.Keys;
import io.discovery.document.Problem;
import io.discovery.document.Problems;
import io.discovery.document.Value;
import io.discovery.localstate.definition.DefinitionPermissions;
import io.discovery.localstate.parser.SourceKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Determines which policies the files declare. A file is accepted or refused as a whole, because
 * one of its policies may deny what another grants. The result depends only on the present files:
 * the last good policies of a broken file are in the replicated state, where they survive a
 * restart. Unlike a definition, a policy that a Puppet run removes ends at once.
 */
public final class PolicyFiles implements FileFollower<PolicyFiles.Declared> {
  /**
   * What the files declare.
   *
   * @param policies those of the accepted files
   * @param brokenPaths files and directories whose policies are unknown and must stay as they are
   */
  public record Declared(List<AclPolicy> policies, Set<String> brokenPaths) {
    public static final Declared NOTHING = new Declared(List.of(), Set.of());

    /** Missing directories are reported as unreadable, but their policies count as removed. */
    public Declared without(Set<String> missingDirectories) {
      Set<String> broken = new HashSet<>(brokenPaths);
      broken.removeAll(missingDirectories);
      return new Declared(policies, Set.copyOf(broken));
    }
  }

  private final ConfigSchema schema;
  private final SortedMap<String, List<Entry>> accepted = new TreeMap<>();
  private final Set<String> broken = new HashSet<>();
  private Declared declared = Declared.NOTHING;

  PolicyFiles(ConfigSchema schema) {
    this.schema = schema;
  }

  @Override
  public List<Problem> read(String path, Value.Obj top, DefinitionPermissions trust) {
    removed(0, path);
    // An unknown key may be a misspelled "policies", or a line with the wrong indentation.
    if (!top.has(PolicyReader.KEY)) {
      if (!top.members().keySet().stream().allMatch(this::isKnown)) {
        broken.add(path);
      }
      return List.of();
    }
    Problems problems = new Problems(path);
    Fields fields = Fields.of(top, problems);
    fields.known(schema.names()).known(SourceKind.DEFINITION_KEYS).finish();
    if (!trust.commands()) {
      // Policies require the same permissions of a file as commands.
      fields.refuse(
          PolicyReader.KEY,
          trust.reason().replaceFirst("^commands", PolicyReader.KEY),
          trust.remedy().replace("\"args\"", "\"policies\""));
    }
    List<Entry> entries = PolicyReader.readAll(top, problems);
    if (problems.none()) {
      accepted.put(path, entries);
    } else {
      broken.add(path);
    }
    return problems.all();
  }

  private boolean isKnown(String key) {
    return SourceKind.DEFINITION_KEYS.contains(Keys.fold(key)) || schema.find(key) != null;
  }

  @Override
  public void unreadable(String path) {
    accepted.remove(path);
    broken.add(path);
  }

  @Override
  public void removed(long now, String path) {
    accepted.remove(path);
    broken.remove(path);
  }

  /** Both files with a name are refused, so that the order of paths never decides about access. */
  @Override
  public List<Problem> resolve(Comparator<String> order) {
    List<Entry> entries = accepted.values().stream().flatMap(List::stream).toList();
    Map<String, Entry> byName = new HashMap<>();
    List<Problem> duplicates = new ArrayList<>();
    for (Entry entry : entries) {
      Entry other = byName.put(entry.foldedName(), entry);
      if (other != null) {
        duplicates.add(entry.duplicateOf(other));
        duplicates.add(other.duplicateOf(entry));
      }
    }
    Set<String> unknown = new HashSet<>(broken);
    duplicates.forEach(problem -> unknown.add(problem.source()));
    List<AclPolicy> policies =
        entries.stream()
            .map(Entry::policy)
            .filter(policy -> !unknown.contains(policy.file()))
            .toList();
    declared = new Declared(policies, Set.copyOf(unknown));
    return duplicates;
  }

  @Override
  public Declared inEffect() {
    return declared;
  }

  @Override
  public String subject() {
    return "policy file";
  }
}
