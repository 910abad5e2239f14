package io.discovery.config.schema;

import io.discovery.document.Fields;
import io.discovery.document.Keys;
import io.discovery.document.Problem;
import io.discovery.document.Problems;
import io.discovery.document.Value;
import io.discovery.localstate.definition.Declared;
import io.discovery.localstate.parser.DefinitionParser;
import io.discovery.localstate.parser.ParseResult;
import io.discovery.localstate.parser.SourceKind;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a file withdraws the declarations of a top-level key that it lacks. It does not
 * if the key may be misspelled: an unknown key resembles it, or the file has lost it and has a
 * mistake. Deterministic; used by one thread.
 */
final class Withdrawals {
  private final ConfigSchema schema;
  private final List<String> known;

  /** The folded keys of declarations that each file had when it was last understood. */
  private final Map<String, Set<String>> declared = new HashMap<>();

  Withdrawals(ConfigSchema schema) {
    this.schema = schema;
    known = Stream.concat(SourceKind.DEFINITION_KEYS.stream(), schema.names().stream()).toList();
  }

  /**
   * Takes the new content of a file. Returns the mistake because of which it withdraws nothing, or
   * null.
   *
   * @param found the problems of its followed keys
   */
  @Nullable Problem obstacle(String path, Value.Obj top, Collection<Problem> found) {
    Set<String> keys =
        top.members().keySet().stream()
            .filter(schema::declares)
            .map(Keys::fold)
            .collect(Collectors.toSet());
    boolean lost = !keys.containsAll(declared.getOrDefault(path, Set.of()));
    Problems unknown = new Problems(path);
    Fields.of(top, unknown).known(known).finish();
    for (Problem each : unknown.all()) {
      String meant = Keys.nearest(each.key(), known);
      if (lost || (meant != null && schema.declares(meant) && !top.has(meant))) {
        return each;
      }
    }
    if (lost && !found.isEmpty()) {
      return found.iterator().next();
    }
    if (lost
        && DefinitionParser.file(path, top, schema.names())
            instanceof ParseResult.Refused<Declared> refused) {
      return refused.problems().getFirst();
    }
    declared.put(path, keys);
    return null;
  }

  void removed(String path) {
    declared.remove(path);
  }
}
