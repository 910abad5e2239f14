package io.discovery.command;

import io.discovery.document.WrittenTime;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.TypeConversionException;

/** The command {@code discovery}: parses the arguments as Consul does, and runs a verb. */
@Command(
    name = "discovery",
    description = "Service discovery for machines that Puppet or OpenVox manages.",
    footer = {
      "%nPaths such as docs/... in messages refer to the manual:",
      "  /usr/share/discovery/manual/README.md    if installed from a package",
      "  share/discovery/manual/README.md         in an unpacked distribution"
    })
public final class RootCommand extends Verb {
  /** Only picocli reads this field: it prints the usage when the option is given. */
  @SuppressWarnings("unused")
  @Option(
      names = {"-h", "-help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Prints this help.")
  private boolean help;

  private RootCommand() {}

  /** Runs the one of the verbs that the arguments name, and returns the exit status. */
  public static int execute(
      Collection<Class<?>> verbs, PrintWriter out, PrintWriter err, String... args) {
    return execute(parser(verbs), out, err, args);
  }

  /** The same for verbs that may need the rules of the agent. */
  public static int execute(
      Collection<Class<?>> verbs,
      AgentProgram program,
      PrintWriter out,
      PrintWriter err,
      String... args) {
    CommandLine line = parser(verbs);
    for (CommandLine each : line.getSubcommands().values()) {
      if (each.getCommand() instanceof AgentProgram.Receiver verb) {
        verb.use(program);
      }
    }
    return execute(line, out, err, args);
  }

  /**
   * Sets the options of a verb without running it. Returns whether the arguments are valid.
   *
   * @param args begin with the name of the verb
   */
  public static boolean parse(Verb verb, List<String> args) {
    CommandLine line = parser(List.of(verb));
    try {
      line.parseArgs(Arguments.normalized(line, args.toArray(String[]::new)));
      return true;
    } catch (CommandLine.ParameterException e) {
      return false;
    }
  }

  /** The parser of these verbs, which are classes or instances. */
  public static CommandLine parser(Collection<?> verbs) {
    CommandLine line = new CommandLine(new RootCommand());
    verbs.forEach(line::addSubcommand);
    line.setHelpFactory(Usage::new);
    // If an option is given twice, the last one counts, as in Consul.
    line.setOverwrittenOptionsAllowed(true);
    // As in Consul, everything after the first positional argument is data, even "-1".
    line.setStopAtPositional(true);
    // Some commands take "@FILE" as data; picocli would replace it by the content of the file.
    line.setExpandAtFiles(false);
    for (CommandLine each : line.getSubcommands().values()) {
      if (each.getCommand() instanceof Verb verb) {
        verb.configure(each);
      }
    }
    line.registerConverter(Duration.class, RootCommand::duration);
    return line;
  }

  private static int execute(CommandLine line, PrintWriter out, PrintWriter err, String... args) {
    line.setOut(out);
    line.setErr(err);
    line.setExecutionExceptionHandler((failure, _, _) -> {
      if (!(failure instanceof ApiException)) {
        throw failure;
      }
      err.println(
          TerminalText.shown(out, String.valueOf(failure.getMessage()).replace("\r\n", "\n")));
      return FAILED;
    });
    int status;
    try {
      status = line.execute(Arguments.normalized(line, args));
    } catch (OutOfMemoryError e) {
      err.println(
          "The command ran out of memory (its limit is %d MiB); request less data at once, or raise -Xmx in"
                  .formatted(Runtime.getRuntime().maxMemory() >> 20)
              + " DISCOVERY_JAVA_OPTS.");
      return FAILED;
    }
    return out.checkError() ? outputLost(Output.loss(out), err) : status;
  }

  private static Duration duration(String text) {
    return WrittenTime.duration(text)
        .orElseThrow(() ->
            new TypeConversionException(
                "'" + text + "' is not a duration; " + WrittenTime.DURATIONS));
  }

  /** Reports lost output, so that a truncated backup is not taken for a complete one. */
  private static int outputLost(String why, PrintWriter err) {
    if (!why.isEmpty()) {
      err.println("Error writing to standard output: " + why + ". The output is incomplete.");
    }
    return FAILED;
  }

  @Override
  protected void run() {
    throw usageError("Specify a command, such as \"members\".");
  }
}
