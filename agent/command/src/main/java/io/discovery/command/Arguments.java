package io.discovery.command;

import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Prepares command-line arguments for picocli. */
public final class Arguments {
  private Arguments() {}

  /**
   * Rewrites options with two dashes, which Consul accepts as well, to one dash, with which they
   * are declared here. Arguments after the options are data, such as the options of another
   * program, and stay unchanged.
   */
  public static String[] oneDash(CommandLine line, String[] args) {
    String[] words = args.clone();
    CommandLine command = line;
    for (int i = 0; i < words.length; i++) {
      String word = words[i];
      CommandLine subcommand = command.getSubcommands().get(word);
      if (subcommand != null) {
        command = subcommand;
      } else if (word.startsWith("-") && !word.equals("-") && !word.equals("--")) {
        words[i] = oneDash(word);
        i += values(command, words[i]);
      } else if (word.equals("--") || command.isStopAtPositional()) {
        break;
      }
    }
    return words;
  }

  /** Rewrites one option. */
  public static String oneDash(String option) {
    return option.startsWith("--") ? option.substring(1) : option;
  }

  /** Number of the next arguments that are values of an option. */
  private static int values(CommandLine command, String word) {
    OptionSpec option = command.getCommandSpec().optionsMap().get(word);
    return option == null ? 0 : option.arity().min();
  }
}
