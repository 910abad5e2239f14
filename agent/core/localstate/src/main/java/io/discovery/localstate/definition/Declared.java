package io.discovery.localstate.definition;

import io.discovery.document.Position;
import java.util.Map;

/**
 * What a file declares, with the position of each definition.
 *
 * @param locations the position of each declared id
 */
public record Declared(Declaration declaration, Map<DeclaredId, Location> locations) {
  public static final Declared NOTHING = new Declared(Declaration.NONE, Map.of());

  public Declared {
    locations = Map.copyOf(locations);
  }

  /** Where the definition begins, and its path in the document, such as {@code services[2]}. */
  public record Location(Position at, String path) {}
}
