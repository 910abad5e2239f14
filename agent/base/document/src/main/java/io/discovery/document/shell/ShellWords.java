package io.discovery.document.shell;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Writes a command that a person can paste into a POSIX shell. Every message that contains a
 * command with a name, an id or a path uses this class, because anybody who registers a service
 * chooses them.
 */
public final class ShellWords {
  private static final String PLAIN_SIGNS = "_@%+=:,./-";

  private ShellWords() {}

  /** The words, separated by spaces, each in quotes if the shell would interpret it. */
  public static String of(String... words) {
    return of(List.of(words));
  }

  /** See {@link #of(String...)}. */
  public static String of(List<String> words) {
    return words.stream().map(ShellWords::quoted).collect(Collectors.joining(" "));
  }

  private static String quoted(String word) {
    boolean plain = !word.isEmpty() && word.chars().allMatch(ShellWords::isPlain);
    if (word.chars().anyMatch(ShellWords::isControl)) {
      return word.chars().mapToObj(ShellWords::escaped).collect(Collectors.joining("", "$'", "'"));
    }
    return plain ? word : "'" + word.replace("'", "'\\''") + "'";
  }

  /** A line break would end the command on a screen, and look like a line of its own. */
  private static String escaped(int c) {
    return isControl(c) || c == '\'' || c == '\\'
        ? "\\%03o".formatted(c)
        : String.valueOf((char) c);
  }

  private static boolean isControl(int c) {
    return c < ' ' || c == 0x7f;
  }

  private static boolean isPlain(int c) {
    return c < 0x80 && (Character.isLetterOrDigit(c) || PLAIN_SIGNS.indexOf(c) >= 0);
  }
}
