package io.discovery.localstate.explanation;

import io.discovery.catalog.FoldedNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Suggests existing names for a mistyped one. */
final class NearNames {
  /** Maximum number of suggestions. */
  private static final int MAX_SUGGESTIONS = 3;

  /** One typing error is accepted for each three letters; with more, it is a different name. */
  private static final int LETTERS_PER_EDIT = 3;

  private NearNames() {}

  private record Near(String name, int edits) {}

  /** The most similar names, best first; empty if none is similar. */
  static List<String> of(String wrong, Collection<String> names) {
    List<Near> near = new ArrayList<>();
    String folded = FoldedNames.fold(wrong);
    int most = Math.max(1, folded.length() / LETTERS_PER_EDIT);
    for (String name : names) {
      String other = FoldedNames.fold(name);
      int longer = Math.abs(other.length() - folded.length());
      if (folded.length() >= LETTERS_PER_EDIT && other.contains(folded)) {
        near.add(new Near(name, longer));
      } else if (longer <= most && edits(folded, other) <= most) {
        near.add(new Near(name, edits(folded, other)));
      }
    }
    near.sort(Comparator.comparingInt(Near::edits).thenComparing(Near::name));
    return near.stream().limit(MAX_SUGGESTIONS).map(Near::name).toList();
  }

  /** Number of letters to insert, delete, replace or swap (Damerau-Levenshtein distance). */
  static int edits(String one, String other) {
    int[] beforeLast = new int[other.length() + 1];
    int[] last = new int[other.length() + 1];
    for (int j = 0; j < last.length; j++) {
      last[j] = j;
    }
    for (int i = 1; i <= one.length(); i++) {
      int[] row = new int[other.length() + 1];
      row[0] = i;
      for (int j = 1; j < row.length; j++) {
        int change = one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1;
        row[j] = Math.min(last[j - 1] + change, 1 + Math.min(last[j], row[j - 1]));
        boolean swapped =
            i > 1
                && j > 1
                && one.charAt(i - 1) == other.charAt(j - 2)
                && one.charAt(i - 2) == other.charAt(j - 1);
        if (swapped) {
          row[j] = Math.min(row[j], beforeLast[j - 2] + 1);
        }
      }
      beforeLast = last;
      last = row;
    }
    return last[other.length()];
  }
}
