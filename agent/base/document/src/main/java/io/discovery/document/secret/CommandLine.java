package io.discovery.document.secret;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A program and its arguments. Only the name of the program is printed. */
public final class CommandLine {
  /** How many leading words may be wrappers, such as {@code timeout 5 sudo -n -u postgres}. */
  private static final int MAX_WRAPPER_WORDS = 16;

  /** The part of a URL after its scheme, up to a space or a quote. */
  private static final Pattern URL_WITH_CREDENTIALS =
      Pattern.compile("(?<=://)[^\\s'\"@?]*+[@?][^\\s'\"]*+");

  private static final Pattern OPTION = Pattern.compile("(^|\\s)-\\S");

  private final List<String> words;

  private CommandLine(List<String> words) {
    this.words = words;
  }

  /** The program, then its arguments. */
  public static CommandLine of(List<String> words) {
    return new CommandLine(List.copyOf(words));
  }

  public static CommandLine of(String... words) {
    return of(List.of(words));
  }

  /** The program and its arguments; not for messages. */
  public List<String> reveal() {
    return words;
  }

  public boolean isEmpty() {
    return words.isEmpty();
  }

  /**
   * The program, for messages. It ends at a space, a colon or an equals sign, because users write a
   * whole command, a URL or a variable with its value as the first word by mistake.
   */
  public String program() {
    String first = words.isEmpty() ? "" : words.getFirst().strip();
    for (int i = 0; i < first.length(); i++) {
      if (Character.isWhitespace(first.charAt(i)) || "=:".indexOf(first.charAt(i)) >= 0) {
        return first.substring(0, i + 1) + Secret.HIDDEN;
      }
    }
    return first;
  }

  /**
   * The forms in which shells and wrappers such as sudo repeat a command in their errors: its last
   * words, an argument that may be a whole command, and a URL with a login or a query. Other
   * arguments are not among them, because plugins report the paths and names that they check, and
   * {@code check_dummy} and {@code echo} print their message.
   */
  List<String> echoes() {
    List<String> echoes = new ArrayList<>();
    for (int i = 1; i < words.size() - 1 && i <= MAX_WRAPPER_WORDS; i++) {
      echoes.add(String.join(" ", words.subList(i, words.size())));
    }
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      if (i > 0 && mayBeCommand(word, words.get(i - 1))) {
        echoes.add(word);
      }
      if (word.contains("://")) {
        URL_WITH_CREDENTIALS.matcher(word).results().forEach(url -> echoes.add(url.group()));
      }
    }
    return echoes;
  }

  /** As in {@code sh -c 'login secret'} and {@code ssh db 'mysql -psecret'}. */
  private static boolean mayBeCommand(String word, String before) {
    return word.strip().contains(" ") && (before.startsWith("-") || OPTION.matcher(word).find());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof CommandLine command && words.equals(command.words);
  }

  @Override
  public int hashCode() {
    return words.hashCode();
  }

  @Override
  public String toString() {
    return program();
  }
}
