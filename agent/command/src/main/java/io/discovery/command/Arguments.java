package io.discovery.command;

import io.discovery.document.Durations;
import io.discovery.document.WrittenTime;
import io.discovery.os.FileFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Prepares command-line arguments for picocli, and reads those that several verbs have. */
public final class Arguments {
  private static final String SERVICE = "-service";

  private Arguments() {}

  /** Whether this is one of Consul's spellings of true. */
  public static boolean meansTrue(String value) {
    return value.matches("(?i)1|t|true");
  }

  /** Whether this is one of Consul's spellings of false. */
  public static boolean meansFalse(String value) {
    return value.matches("(?i)0|f|false");
  }

  /**
   * Rewrites options with two dashes, which Consul accepts as well, to one dash, with which they
   * are declared here, {@code -flag false} to {@code -flag=false}, and {@code SERVICE} to {@code
   * -service=SERVICE}. Other arguments after the options are data, such as the options of another
   * program, and stay unchanged.
   */
  static String[] normalized(CommandLine line, String[] args) {
    List<String> words = new ArrayList<>(List.of(args));
    CommandLine command = line;
    int firstOption = 0;
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      CommandLine subcommand = command.getSubcommands().get(word);
      if (subcommand != null) {
        // Options in front of a subcommand belong to it. Otherwise "rolling -service web allow"
        // would ignore -service, and allow an outage of all services.
        if (command.getParent() != null) {
          words.add(firstOption, words.remove(i));
          i = firstOption;
        }
        firstOption = i + 1;
        command = subcommand;
      } else if (word.startsWith("-") && !word.equals("-") && !word.equals("--")) {
        words.set(i, oneDash(word));
        OptionSpec option = command.getCommandSpec().optionsMap().get(words.get(i));
        if (option != null && option.arity().min() > 0) {
          i += option.arity().min();
        } else if (option != null && i + 1 < words.size() && isBoolean(words.get(i + 1))) {
          words.set(i, words.get(i) + "=" + words.remove(i + 1));
        }
      } else if (takesService(command.getCommandSpec()) && !namesService(words)) {
        if (word.equals("--") && i == words.size() - 2) {
          words.remove(i);
        }
        // An empty word is an unset variable of a script; it must not select all services.
        words.set(i, words.get(i).isEmpty() ? "" : SERVICE + "=" + words.get(i));
      } else if (word.equals("--") || command.isStopAtPositional()) {
        break;
      }
    }
    return words.toArray(String[]::new);
  }

  /** Whether the verb has {@code -service} and no argument, so that its argument is the service. */
  static boolean takesService(CommandSpec verb) {
    return verb.optionsMap().containsKey(SERVICE) && verb.positionalParameters().isEmpty();
  }

  private static boolean namesService(List<String> words) {
    return words.stream().anyMatch(word -> oneDash(word).split("=", 2)[0].equals(SERVICE));
  }

  /**
   * Rewrites a duration that an agent will read to Go's notation, which all versions know. An empty
   * text stays empty.
   */
  public static String duration(String option, String text) {
    return text.isEmpty()
        ? text
        : WrittenTime.duration(text)
            .map(Durations::format)
            .orElseThrow(() ->
                new ApiException(
                    "Invalid %s \"%s\": %s".formatted(option, text, WrittenTime.DURATIONS)));
  }

  /** Rewrites one option. */
  public static String oneDash(String option) {
    return option.startsWith("--") ? option.substring(1) : option;
  }

  private static boolean isBoolean(String word) {
    return word.equalsIgnoreCase("true") || word.equalsIgnoreCase("false");
  }

  /** Removes a leading slash, which users of paths often type; keys have none. */
  public static String key(String given) {
    return given.startsWith("/") ? given.substring(1) : given;
  }

  /** Returns the data that an argument means: the text itself, a file or standard input. */
  public static byte[] data(String word) throws IOException {
    if (word.equals("-")) {
      return System.in.readAllBytes();
    }
    return word.startsWith("@")
        ? file(word.substring(1))
        : Invocation.arguments(List.of(word)).getFirst().getBytes(StandardCharsets.ISO_8859_1);
  }

  private static byte[] file(String name) {
    try {
      return Files.readAllBytes(Path.of(name));
    } catch (IOException e) {
      throw new ApiException("Error! Failed to read file: " + FileFailure.why(e));
    }
  }

  /** The default of {@code -author}: the user that has run sudo, rather than root. */
  public static String user() {
    Map<String, String> environment = System.getenv();
    return environment.getOrDefault("SUDO_USER", System.getProperty("user.name", ""));
  }
}
