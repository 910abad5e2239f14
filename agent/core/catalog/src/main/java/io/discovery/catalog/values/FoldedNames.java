package io.discovery.catalog.values;

import java.util.Locale;

/** Folds names of nodes and services, which are compared without regard to case, as in DNS. */
public final class FoldedNames {
  private FoldedNames() {}

  /** Makes names that differ only in case equal. */
  public static String fold(String name) {
    return name.toLowerCase(Locale.ROOT);
  }
}
