package io.discovery.config.files;

import io.discovery.config.keys.PolicyFiles;
import io.discovery.config.schema.ConfigSchema;
import io.discovery.config.schema.Entries;
import io.discovery.config.schema.FollowedFiles;
import io.discovery.config.schema.FollowedValues;
import io.discovery.document.DocumentException;
import io.discovery.document.FileFormat;
import io.discovery.document.Keys;
import io.discovery.document.Problem;
import io.discovery.document.Value;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.Declared;
import io.discovery.localstate.definition.DefinitionPermissions;
import io.discovery.localstate.files.DefinitionSet;
import io.discovery.localstate.files.DefinitionSet.PathState;
import io.discovery.localstate.files.DefinitionSet.Report;
import io.discovery.localstate.parser.DefinitionParser;
import io.discovery.localstate.parser.ParseResult;
import io.discovery.localstate.parser.SourceKind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Checks definition files exactly like a starting agent, and changes nothing. Any thread. */
public final class Validator {
  private Validator() {}

  /**
   * Checks one file with any name that must contain definitions only. Configuration in it is
   * refused, because in a directory of definitions it would take effect unnoticed at the next
   * start.
   *
   * @param configKeys keys of the agent's configuration
   */
  public static Verdict definition(Path path, FileFormat format, Collection<String> configKeys) {
    String source = path.toString();
    try {
      Value.Obj top = format.readObject(source, read(path));
      List<Problem> problems = configurationIn(source, top, configKeys);
      return problems.isEmpty()
          ? verdictOf(DefinitionParser.file(source, top, Set.of()), null)
          : refused(problems);
    } catch (IOException e) {
      return unreadable(path, e);
    } catch (DocumentException e) {
      return refused(List.of(e.problem()));
    }
  }

  /**
   * Checks the definitions in a configuration file with any name. The configuration itself is not
   * checked here. A file with definitions only is refused.
   */
  public static Verdict definitionsInConfigFile(Path path, FileFormat format, ConfigSchema schema) {
    String source = path.toString();
    try {
      byte[] bytes = read(path);
      Value.Obj top = format.readObject(source, bytes);
      // The file may be installed anywhere, so its permissions do not count.
      PathState contents =
          new PathState.Contents(bytes, format, DefinitionPermissions.FULL, List.of());
      FollowedFiles followed = new FollowedFiles(schema);
      var _ = followed.observe(0, new TreeMap<>(Map.of(source, contents)));
      return SourceKind.classify(top, schema.names()) == SourceKind.DEFINITIONS
          ? verdict(onlyDefinitions(path, top), List.of(), List.of(), followed.inEffect())
          : verdictOf(DefinitionParser.file(source, top, schema.names()), followed.inEffect());
    } catch (IOException e) {
      return unreadable(path, e);
    } catch (DocumentException e) {
      // This is not a document, so it has no definitions; the problem is reported as configuration.
      return refused(List.of());
    }
  }

  private static List<Problem> onlyDefinitions(Path path, Value.Obj top) {
    String reason = "contains definitions, but no configuration of the agent";
    return SourceKind.DEFINITION_KEYS.stream().anyMatch(top::has)
        ? List.of(FileProbe.problem(path, reason, "move it to a directory of definitions"))
        : List.of();
  }

  private static Verdict verdictOf(
      ParseResult<Declared> parsed, @Nullable FollowedValues followed) {
    return switch (parsed) {
      case ParseResult.Refused<Declared> refused ->
          verdict(refused.problems(), List.of(), List.of(), followed);
      case ParseResult.Accepted<Declared> accepted ->
          verdict(List.of(), accepted.notices(), List.of(accepted.value().declaration()), followed);
    };
  }

  private static Verdict refused(List<Problem> problems) {
    return new Verdict(problems, List.of(), 0, 0, null);
  }

  private static byte[] read(Path path) throws IOException {
    var _ = FileProbe.stat(path);
    return FileProbe.read(path);
  }

  private static Verdict unreadable(Path path, IOException failure) {
    return refused(
        List.of(Objects.requireNonNullElse(FileProbe.problemOf(path, failure), missing(path))));
  }

  private static Problem missing(Path path) {
    return FileProbe.problem(path, "does not exist", "check the name");
  }

  private static List<Problem> configurationIn(
      String source, Value.Obj top, Collection<String> configKeys) {
    Set<String> folded = configKeys.stream().map(Keys::fold).collect(Collectors.toSet());
    String reason = "is a key of the agent's configuration, not of a definition";
    String remedy = "write it into the agent's configuration file";
    return top.members().entrySet().stream()
        .filter(it -> folded.contains(Keys.fold(it.getKey())))
        .map(it -> new Problem(source, it.getValue().keyAt(), it.getKey(), "", reason, remedy))
        .toList();
  }

  /**
   * The result of a validation.
   *
   * @param problems what the agent would refuse, in the order of the paths
   * @param notices what it would accept with a notice, and files that it would not read
   * @param services how many services would be in effect
   * @param checks how many checks would be in effect, including those inside services
   * @param followed the values of the followed keys; null if they were not read
   */
  public record Verdict(
      List<Problem> problems,
      List<Problem> notices,
      int services,
      int checks,
      @Nullable FollowedValues followed) {
    /** The number of entries under each followed key that has any, such as {@code templates}. */
    public SortedMap<String, Integer> entries() {
      SortedMap<String, Integer> counts = new TreeMap<>();
      if (followed != null) {
        followed.byKey().forEach((key, value) -> counts.put(key.name(), count(value)));
      }
      counts.values().removeIf(each -> each == 0);
      return counts;
    }

    private static int count(Object value) {
      return switch (value) {
        case Entries<?> entries -> entries.all().size();
        case PolicyFiles.Declared declared -> declared.policies().size();
        case Collection<?> all -> all.size();
        default ->
            throw new IllegalStateException(
                "a followed key cannot be counted: " + value.getClass());
      };
    }
  }

  /** Describes {@link Verdict#entries} after the counts of services and checks; empty for none. */
  public static String describe(Map<String, Integer> entries) {
    StringJoiner text = new StringJoiner(", ", "; ", "").setEmptyValue("");
    entries.forEach((key, count) -> text.add(count + " in " + key));
    return text.toString();
  }

  /**
   * Checks directories and single files together, including ids that two of them declare. Blocks
   * while it reads.
   *
   * @param schema keys of the agent's configuration, which the same files may contain and which are
   *     not checked here
   */
  public static Verdict validate(Collection<Path> paths, FileFormat format, ConfigSchema schema) {
    List<WatchedPath> roots = paths.stream().map(each -> WatchedPath.of(each, format)).toList();
    Set<String> configKeys = Set.copyOf(schema.names());
    DefinitionSet set = new DefinitionSet(new DefinitionSet.Settings(Duration.ZERO, configKeys));
    SortedMap<String, PathState> seen =
        new FileStates(roots, schema, format).scan(0, FileStates.Depth.STAT, Set.of());
    for (WatchedPath root : roots) {
      // The agent ignores a single file that is missing, but here the caller has named it.
      if (root.single() && !seen.containsKey(root.path().toString())) {
        seen.put(root.path().toString(), new PathState.Unreadable(missing(root.path())));
      }
    }
    List<Problem> notices = new ArrayList<>();
    FollowedFiles followed = new FollowedFiles(schema, WatchedPath.order(roots));
    seen = followed.observe(0, seen);
    for (Report report : set.step(0, new DefinitionSet.Input.Seen(seen)).reports()) {
      if (report instanceof Report.Noticed noticed) {
        notices.addAll(noticed.notices());
      }
    }
    DefinitionSet.Output output = set.step(0, new DefinitionSet.Input.ScanComplete());
    List<Problem> problems = new ArrayList<>();
    output.quarantined().values().forEach(problems::addAll);
    notices.addAll(checksWithoutService(output.inEffect()));
    notices.addAll(UnreadFiles.in(roots).values());
    return verdict(problems, notices, output.inEffect().values(), followed.inEffect());
  }

  /** No problem, because a program may register the service. */
  private static List<Problem> checksWithoutService(SortedMap<String, Declaration> byPath) {
    Set<String> ids = new HashSet<>(Set.of(""));
    // A name in place of the id is reported as a problem.
    byPath.values().stream()
        .flatMap(it -> it.services().stream())
        .forEach(each -> ids.addAll(List.of(each.service().id(), each.service().name())));
    List<Problem> notices = new ArrayList<>();
    byPath.forEach((path, declaration) -> {
      for (CheckDefinition check : declaration.checks()) {
        if (!ids.contains(check.serviceId())) {
          notices.add(
              FileProbe.problem(
                  Path.of(path),
                  "the check %s has the service_id \"%s\", which none of these files declares"
                      .formatted(check.id(), check.serviceId()),
                  "correct it, unless another file or a program registers that service"));
        }
      }
    });
    return notices;
  }

  private static Verdict verdict(
      List<Problem> problems,
      List<Problem> notices,
      Collection<Declaration> declarations,
      @Nullable FollowedValues followed) {
    int services = declarations.stream().mapToInt(each -> each.services().size()).sum();
    int checks = declarations.stream().mapToInt(Declaration::checkCount).sum();
    return new Verdict(problems, notices, services, checks, followed);
  }
}
