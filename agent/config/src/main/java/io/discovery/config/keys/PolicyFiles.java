package io.discovery.config.keys;

import io.discovery.catalog.acl.AclPolicy;
import io.discovery.config.keys.PolicyReader.Entry;
import io.discovery.config.schema.ConfigSchema;
import io.discovery.config.schema.DeclarationKind;
import io.discovery.document.Fields;
import io.discovery.document.Keys;
import io.discovery.document.Problem;
import io.discovery.document.Problems;
import io.discovery.document.Value;
import io.discovery.localstate.definition.DefinitionPermissions;
import io.discovery.localstate.parser.SourceKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Determines which policies the files declare. A file is accepted or refused as a whole, because
 * one of its policies may deny what another grants. A broken file is only named: its last good
 * policies are in the replicated state, where they survive a restart.
 */
public final class PolicyFiles implements DeclarationKind<Entry, PolicyFiles.Declared> {
  /**
   * What the files declare.
   *
   * @param policies those of the accepted files
   * @param brokenPaths files and directories whose policies are unknown and must stay as they are
   */
  public record Declared(List<AclPolicy> policies, Set<String> brokenPaths) {

    /** Missing directories are reported as unreadable, but their policies count as removed. */
    public Declared without(Set<String> missingDirectories) {
      Set<String> broken = new HashSet<>(brokenPaths);
      broken.removeAll(missingDirectories);
      return new Declared(policies, Set.copyOf(broken));
    }
  }

  private final ConfigSchema schema;

  PolicyFiles(ConfigSchema schema) {
    this.schema = schema;
  }

  @Override
  public Reading<Entry> read(
      String path, Value.Obj top, DefinitionPermissions trust, List<Entry> lastGood) {
    // An unknown key may be a misspelled "policies", or a line with the wrong indentation.
    if (!top.has(PolicyReader.KEY)) {
      boolean understood = top.members().keySet().stream().allMatch(this::isKnown);
      return new Reading<>(understood, List.of(), List.of());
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
    return new Reading<>(problems.none(), entries, problems.all());
  }

  private boolean isKnown(String key) {
    return SourceKind.DEFINITION_KEYS.contains(Keys.fold(key)) || schema.find(key) != null;
  }

  @Override
  public boolean replaces(Entry declared, Entry removed) {
    return declared.foldedName().equals(removed.foldedName());
  }

  /** Both files with a name are refused, so that the order of paths never decides about access. */
  @Override
  public Combined<Declared> combine(List<OfFile<Entry>> files) {
    List<Entry> entries = new ArrayList<>();
    Set<String> unknown = new HashSet<>();
    for (OfFile<Entry> file : files) {
      if (file.status() == Status.ACCEPTED) {
        entries.addAll(file.items());
      } else {
        unknown.add(file.path());
      }
    }
    Map<String, Entry> byName = new HashMap<>();
    List<Problem> duplicates = new ArrayList<>();
    for (Entry entry : entries) {
      Entry other = byName.put(entry.foldedName(), entry);
      if (other != null) {
        duplicates.add(entry.duplicateOf(other));
        duplicates.add(other.duplicateOf(entry));
      }
    }
    duplicates.forEach(problem -> unknown.add(problem.source()));
    List<AclPolicy> policies =
        entries.stream()
            .map(Entry::policy)
            .filter(policy -> !unknown.contains(policy.file()))
            .toList();
    return new Combined<>(new Declared(policies, Set.copyOf(unknown)), duplicates);
  }

  @Override
  public String subject() {
    return "policy file";
  }
}
