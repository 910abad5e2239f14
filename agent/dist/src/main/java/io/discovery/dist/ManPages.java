package io.discovery.dist;

import io.discovery.command.HttpOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * A man page for each verb and subcommand, from picocli's model of the command. Picocli's own
 * generator writes AsciiDoc, for which the build would need Asciidoctor and a Ruby.
 */
final class ManPages {
  private ManPages() {}

  /**
   * Writes the pages below a directory that has the layout of {@code /usr/share}.
   *
   * @param overview the text of discovery(1), with a placeholder for the list of verbs
   */
  static void write(CommandLine command, String overview, Path share) throws IOException {
    Path directory = Files.createDirectories(share.resolve("man/man1"));
    CommandSpec root = command.getCommandSpec();
    Files.writeString(
        directory.resolve("discovery.1"), overview.replace("@COMMANDS@\n", commands(root)));
    writeBelow(root, directory);
  }

  private static void writeBelow(CommandSpec parent, Path directory) throws IOException {
    for (CommandSpec each : subcommands(parent)) {
      Files.writeString(directory.resolve(each.qualifiedName("-") + ".1"), page(each));
      writeBelow(each, directory);
    }
  }

  private static List<CommandSpec> subcommands(CommandSpec parent) {
    return parent.subcommands().values().stream()
        .map(CommandLine::getCommandSpec)
        .filter(each -> !each.usageMessage().hidden())
        .toList();
  }

  private static String page(CommandSpec verb) {
    String name = escape(verb.qualifiedName("-"));
    CommandLine.Help help =
        verb.commandLine()
            .getHelpFactory()
            .create(verb, CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF));
    List<OptionSpec> connection =
        verb.mixins().values().stream()
            .filter(mixin -> mixin.userObject() instanceof HttpOptions)
            .flatMap(mixin -> mixin.options().stream())
            .toList();
    List<OptionSpec> own = new ArrayList<>(verb.options());
    own.removeAll(connection);
    return ".TH %s 1 \"\" discovery \"User commands\"\n.nh\n.ad l\n"
            .formatted(name.toUpperCase(Locale.ROOT))
        + section("NAME", name + " \\- " + summary(verb))
        + section("SYNOPSIS", escape(help.synopsis(0)) + "\n")
        + section("DESCRIPTION", paragraphs(".PP\n", verb.usageMessage().description()))
        + section("COMMANDS", commands(verb))
        + section("ARGUMENTS", arguments(verb.positionalParameters().stream()))
        + section("OPTIONS", options(own))
        + section("CONNECTION TO THE AGENT", options(connection))
        + section("SEE ALSO", reference(verb.parent()));
  }

  private static String section(String title, String body) {
    return body.isEmpty() ? "" : ".SH " + title + "\n" + body;
  }

  private static String commands(CommandSpec parent) {
    return subcommands(parent).stream()
        .map(each -> ".TP\n" + reference(each) + summary(each))
        .collect(Collectors.joining());
  }

  private static String reference(CommandSpec verb) {
    return ".BR " + escape(verb.qualifiedName("-")) + " (1)\n";
  }

  private static String summary(CommandSpec verb) {
    return paragraphs("", verb.usageMessage().description()[0]);
  }

  private static String options(List<OptionSpec> options) {
    return arguments(options.stream().sorted(Comparator.comparing(OptionSpec::longestName)));
  }

  private static String arguments(Stream<? extends ArgSpec> arguments) {
    return arguments
        .filter(each -> !each.hidden())
        .map(each -> ".TP\n" + label(each) + "\n" + paragraphs(".br\n", each.description()))
        .collect(Collectors.joining());
  }

  private static String label(ArgSpec argument) {
    String value = "\\fI" + escape(argument.paramLabel()) + "\\fR";
    if (argument instanceof OptionSpec option) {
      String names =
          Stream.of(option.names())
              .sorted(Comparator.comparingInt(String::length))
              .map(ManPages::escape)
              .collect(Collectors.joining(", ", "\\fB", "\\fR"));
      return option.arity().min() == 0 ? names : names + "=" + value;
    }
    return value;
  }

  /** Picocli's descriptions are format strings. */
  private static String paragraphs(String separator, String... description) {
    return Stream.of(description)
        .map(each -> escape(each.replace("%n", " ").replace("%%", "%")) + "\n")
        .collect(Collectors.joining(separator));
  }

  /** One line of roff whose characters can be copied to a shell; see groff_char(7). */
  private static String escape(String text) {
    return text.strip()
        .replaceAll("\\s+", " ")
        .replace("\\", "\\e")
        .replace("-", "\\-")
        .replace("'", "\\(aq")
        .replace("`", "\\(ga")
        .replaceFirst("^\\.", "\\\\&.");
  }
}
