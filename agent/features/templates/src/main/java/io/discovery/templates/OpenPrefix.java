package io.discovery.templates;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A fixed prefix of a plain list that is declared without its last slash. It means the folder. If
 * that is missing and keys such as {@code web1} exist, its author may have meant those, and an
 * empty list would be as wrong as a guess.
 */
final class OpenPrefix {
  /** What follows the prefix in another folder, or in a name with a further word: web-size. */
  private static final Pattern UNRELATED = Pattern.compile("/|^[^\\p{L}\\p{N}]+\\p{L}");

  private OpenPrefix() {}

  /** Whether the source is such a prefix, and its folder does not exist. */
  static boolean lacksFolder(Source source, Source.Found has) {
    return source.keys().open()
        && has.keys().stream().noneMatch(it -> it.key().startsWith(source.name()));
  }

  /** The prefix without the slash. */
  private static String declared(Source source) {
    return source.name().substring(0, source.name().length() - 1);
  }

  /** Selects the folder and all other keys that begin like it. */
  static Source.Selector selector(Source source) {
    return new Source.Selector(
        Source.Kind.PREFIX, declared(source), List.of(), "", true, false, List.of(), false);
  }

  /**
   * @throws Rendering.Stuck if the folder is missing, and the prefix may mean other keys
   */
  static void requireOneMeaning(Source source, Source.Found has) {
    if (!lacksFolder(source, has)) {
      return;
    }
    String prefix = declared(source);
    if (has.keys().stream()
        .anyMatch(it -> !UNRELATED.matcher(it.key().substring(prefix.length())).find())) {
      throw new Rendering.Stuck(
          ("the folder %1$s/ has no keys, but other keys begin with %1$s; write the prefix as"
                  + " %1$s/ for the folder, or as %1$s* for those keys")
              .formatted(prefix));
    }
  }
}
