package io.discovery.localstate.explanation;

import io.discovery.catalog.values.FoldedNames;
import io.discovery.document.Keys;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Suggests existing names for a mistyped one. */
public final class NearNames {
  /** Maximum number of suggestions. */
  private static final int MAX_SUGGESTIONS = 3;

  /** One typing error is accepted for each three letters; with more, it is a different name. */
  private static final int LETTERS_PER_EDIT = 3;

  private NearNames() {}

  private record Near(String name, int edits) {}

  /** The most similar names, best first; empty if none is similar. */
  public static List<String> of(String wrong, Collection<String> names) {
    List<Near> near = new ArrayList<>();
    String folded = FoldedNames.fold(wrong);
    int most = Math.max(1, folded.length() / LETTERS_PER_EDIT);
    for (String name : names) {
      String other = FoldedNames.fold(name);
      int longer = Math.abs(other.length() - folded.length());
      if (folded.length() >= LETTERS_PER_EDIT && other.contains(folded)) {
        near.add(new Near(name, longer));
      } else if (longer <= most && Keys.distance(folded, other) <= most) {
        near.add(new Near(name, Keys.distance(folded, other)));
      }
    }
    near.sort(Comparator.comparingInt(Near::edits).thenComparing(Near::name));
    return near.stream().limit(MAX_SUGGESTIONS).map(Near::name).toList();
  }
}
