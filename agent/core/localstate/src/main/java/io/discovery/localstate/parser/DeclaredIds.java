package io.discovery.localstate.parser;

import io.discovery.document.Fields;
import io.discovery.document.Problems;
import io.discovery.localstate.definition.Declared;
import io.discovery.localstate.definition.DeclaredId;
import java.util.HashMap;
import java.util.Map;

/** The ids that a document has declared so far. A second declaration of an id is refused. */
final class DeclaredIds {
  private final Problems problems;
  private final Map<DeclaredId, Declared.Location> locations = new HashMap<>();

  DeclaredIds(Problems problems) {
    this.problems = problems;
  }

  void claim(DeclaredId id, Fields fields) {
    if (id.id().isEmpty()) {
      return;
    }
    Declared.Location first =
        locations.putIfAbsent(id, new Declared.Location(fields.at(), fields.path()));
    if (first != null) {
      String what = id.kind().word();
      problems.add(
          fields.at(),
          fields.pathOf("id"),
          '"' + id.id() + '"',
          "the " + what + " id is already used by the definition in line " + first.at().line(),
          "give each " + what + " its own id");
    }
  }

  Map<DeclaredId, Declared.Location> locations() {
    return locations;
  }
}
