package io.discovery.command;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Prepares command-line arguments for picocli. */
public final class Arguments {
  private Arguments() {}

  /**
   * Rewrites options with two dashes, which Consul accepts as well, to one dash, with which they
   * are declared here, and {@code -flag false} to {@code -flag=false}. Arguments after the options
   * are data, such as the options of another program, and stay unchanged.
   */
  static String[] normalized(CommandLine line, String[] args) {
    List<String> words = new ArrayList<>(List.of(args));
    CommandLine command = line;
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      CommandLine subcommand = command.getSubcommands().get(word);
      if (subcommand != null) {
        command = subcommand;
      } else if (word.startsWith("-") && !word.equals("-") && !word.equals("--")) {
        words.set(i, oneDash(word));
        OptionSpec option = command.getCommandSpec().optionsMap().get(words.get(i));
        if (option != null && option.arity().min() > 0) {
          i += option.arity().min();
        } else if (option != null && i + 1 < words.size() && isBoolean(words.get(i + 1))) {
          words.set(i, words.get(i) + "=" + words.remove(i + 1));
        }
      } else if (word.equals("--") || command.isStopAtPositional()) {
        break;
      }
    }
    return words.toArray(String[]::new);
  }

  /** Rewrites one option. */
  public static String oneDash(String option) {
    return option.startsWith("--") ? option.substring(1) : option;
  }

  private static boolean isBoolean(String word) {
    return word.equalsIgnoreCase("true") || word.equalsIgnoreCase("false");
  }
}
