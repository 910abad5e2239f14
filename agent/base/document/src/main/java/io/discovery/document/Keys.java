package io.discovery.document;

import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Compares spellings of keys. Consul's files use {@code service_id}, its API uses {@code
 * ServiceID}, and tools write both. So case and underscores are ignored.
 */
public final class Keys {
  /**
   * Maximum length of a key that is compared with the known ones, in characters; no known key is
   * half as long.
   */
  private static final int MAX_COMPARED = 64;

  private Keys() {}

  /** The normalised key, which is equal for all spellings. */
  public static String fold(String key) {
    char[] folded = key.toCharArray();
    int length = 0;
    for (char c : folded) {
      if (c != '_') {
        folded[length++] = c >= 'A' && c <= 'Z' ? (char) (c + ('a' - 'A')) : c;
      }
    }
    return new String(folded, 0, length);
  }

  /**
   * The most similar known key, or null if more than a third of the letters differ in all of them.
   */
  public static @Nullable String nearest(String key, Collection<String> known) {
    if (key.length() > MAX_COMPARED) {
      return null;
    }
    String folded = Keys.fold(key);
    String best = null;
    int bestDistance = Integer.MAX_VALUE;
    for (String candidate : known) {
      String other = fold(candidate);
      int distance = distance(folded, other);
      int allowed = Math.max(1, Math.max(folded.length(), other.length()) / 3);
      if (distance <= allowed && distance < bestDistance) {
        best = candidate;
        bestDistance = distance;
      }
    }
    return best;
  }

  /**
   * Number of insertions, deletions, replacements and swaps of adjacent letters (optimal string
   * alignment distance).
   */
  public static int distance(String a, String b) {
    int[] beforeLast = new int[b.length() + 1];
    int[] last = new int[b.length() + 1];
    int[] row = new int[b.length() + 1];
    for (int j = 0; j <= b.length(); j++) {
      last[j] = j;
    }
    for (int i = 1; i <= a.length(); i++) {
      row[0] = i;
      for (int j = 1; j <= b.length(); j++) {
        int replace = last[j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        row[j] = Math.min(replace, Math.min(last[j], row[j - 1]) + 1);
        boolean swapped =
            i > 1
                && j > 1
                && a.charAt(i - 1) == b.charAt(j - 2)
                && a.charAt(i - 2) == b.charAt(j - 1);
        if (swapped) {
          row[j] = Math.min(row[j], beforeLast[j - 2] + 1);
        }
      }
      int[] free = beforeLast;
      beforeLast = last;
      last = row;
      row = free;
    }
    return last[b.length()];
  }
}
