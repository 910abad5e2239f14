package io.discovery.templates;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A fixed prefix of a plain list that is declared without its last slash. Templates for version
 * 0.4.0 mean the folder {@code web/} by it, and those for 0.3.0 also keys such as {@code web1}. So
 * it stands for these keys until the folder has existed, see {@link KnownFolders}.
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

  /** Identifies its folder among those of all datacenters. */
  static String folder(Source source) {
    return source.datacenter() + ":" + source.name();
  }

  /** The prefix without the slash. */
  static String declared(Source source) {
    return source.name().substring(0, source.name().length() - 1);
  }

  /** Selects the folder and all other keys that begin like it. */
  static Source.Selector selector(Source source) {
    return new Source.Selector(
        Source.Kind.PREFIX, declared(source), List.of(), "", true, false, List.of(), false);
  }

  /**
   * The keys that stand for the missing folder. Unrelated ones must not replace a deleted folder.
   *
   * @param omitted gets a sentence if there are unrelated keys
   */
  static List<Source.Key> keys(Source source, Source.Found has, Set<String> omitted) {
    String prefix = declared(source);
    List<Source.Key> kept =
        has.keys().stream()
            .filter(it -> !UNRELATED.matcher(it.key().substring(prefix.length())).find())
            .toList();
    if (kept.size() < has.keys().size()) {
      omitted.add(
          ("the prefix %1$s names no folder, and leaves out keys such as %1$s-old or %1$s2/a;"
                  + " write %1$s/ to read only the folder, or end the prefix at a slash or other"
                  + " sign of those keys")
              .formatted(prefix));
    }
    return kept;
  }
}
