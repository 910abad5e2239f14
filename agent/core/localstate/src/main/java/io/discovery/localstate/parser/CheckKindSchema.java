package io.discovery.localstate.parser;

import io.discovery.document.Fields;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.DefinitionPermissions;
import java.util.List;
import java.util.stream.Stream;

/**
 * The keys of one kind of check: one row of {@link CheckKindTable}.
 *
 * @param name the kind's name in the catalog
 * @param selectorKeys the keys that select the kind; one of them is enough
 * @param more the other keys of the kind
 * @param runs whether the check runs at intervals
 * @param reader creates the kind from the keys
 */
record CheckKindSchema(
    String name,
    List<DefinitionKey> selectorKeys,
    List<DefinitionKey> more,
    boolean runs,
    Reader reader) {
  /** Reads the keys of a check of this kind. */
  interface Reader {
    /**
     * Adds a problem for each invalid value; the result is not used then.
     *
     * @param trust what the author of the definition may make the agent do
     */
    CheckKind read(Fields fields, DefinitionPermissions trust);
  }

  boolean given(Fields fields) {
    return selectorKeys.stream().anyMatch(key -> key.given(fields));
  }

  /** All keys of the kind; those that select it come first. */
  List<DefinitionKey> all() {
    return Stream.concat(selectorKeys.stream(), more.stream()).toList();
  }
}
