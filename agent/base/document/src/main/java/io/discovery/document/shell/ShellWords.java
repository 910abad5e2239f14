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
    return plain ? word : "'" + word.replace("'", "'\\''") + "'";
  }

  private static boolean isPlain(int c) {
    return c < 0x80 && (Character.isLetterOrDigit(c) || PLAIN_SIGNS.indexOf(c) >= 0);
  }
}
