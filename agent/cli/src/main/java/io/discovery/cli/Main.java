package io.discovery.cli;

import io.discovery.agent.Agent;
import io.discovery.command.ApiException;
import io.discovery.command.Arguments;
import io.discovery.command.Output;
import io.discovery.command.Usage;
import io.discovery.config.AgentOptions;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** Entry point of the command {@code discovery}. */
@Command(
    name = "discovery",
    mixinStandardHelpOptions = false,
    description = "Service discovery for hosts that Puppet or OpenVox manages.")
public final class Main implements Runnable {
  /** Creates each command by its name. */
  private static final Map<String, Supplier<Object>> COMMANDS = new TreeMap<>();

  static {
    COMMANDS.put("ack", AckCommand::new);
    COMMANDS.put("acl", AclCommand::new);
    COMMANDS.put("agent", AgentCommand::new);
    COMMANDS.put("catalog", CatalogCommand::new);
    COMMANDS.put("compare", CompareCommand::new);
    COMMANDS.put("convert", ConvertCommand::new);
    COMMANDS.put("drain", DrainCommand::new);
    COMMANDS.put("event", EventCommand::new);
    COMMANDS.put("force-leave", ForceLeaveCommand::new);
    COMMANDS.put("git", GitCommand::new);
    COMMANDS.put("history", HistoryCommand::new);
    COMMANDS.put("import", ImportCommand::new);
    COMMANDS.put("info", InfoCommand::new);
    COMMANDS.put("join", JoinCommand::new);
    COMMANDS.put("keygen", KeygenCommand::new);
    COMMANDS.put("keyring", KeyringCommand::new);
    COMMANDS.put("kv", KvCommand::new);
    COMMANDS.put("leave", LeaveCommand::new);
    COMMANDS.put("lock", LockCommand::new);
    COMMANDS.put("maint", MaintCommand::new);
    COMMANDS.put("members", MembersCommand::new);
    COMMANDS.put("monitor", MonitorCommand::new);
    COMMANDS.put("notify", NotifyCommand::new);
    COMMANDS.put("operator", OperatorCommand::new);
    COMMANDS.put("reload", ReloadCommand::new);
    COMMANDS.put("restart", RestartCommand::new);
    COMMANDS.put("rtt", RttCommand::new);
    COMMANDS.put("schema", SchemaCommand::new);
    COMMANDS.put("services", ServicesCommand::new);
    COMMANDS.put("snapshot", SnapshotCommand::new);
    COMMANDS.put("validate", ValidateCommand::new);
    COMMANDS.put("version", VersionCommand::new);
    COMMANDS.put("watch", WatchCommand::new);
    COMMANDS.put("why", WhyCommand::new);
  }

  /** Exit status when a request is refused or an object does not exist. */
  static final int FAILED = 1;

  @Spec private CommandSpec spec;

  /** Only picocli reads this field: it prints the usage when the option is given. */
  @SuppressWarnings("unused")
  @Option(
      names = {"-h", "-help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Prints this help.")
  private boolean help;

  /**
   * Runs one command and exits with its status: 0 for success, 1 for a failure, 2 for wrong usage.
   */
  public static void main(String[] args) {
    System.exit(run(args));
  }

  private static int run(String[] args) {
    PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    AgentOptions agent = FileArguments.read(args);
    return agent == null
        // System.out would hide why a write failed.
        ? run(new Output(new FileOutputStream(FileDescriptor.out)), err, args)
        : Agent.run(agent, err);
  }

  static int run(PrintWriter out, PrintWriter err, String... args) {
    String first = args.length == 0 ? "" : Arguments.oneDash(args[0]);
    if (first.equals("-version") || first.equals("-v")) {
      return run(out, err, "version");
    }
    if (first.equals("help")) {
      String[] about = Arrays.copyOfRange(args, 1, args.length + 1);
      about[args.length - 1] = "-help";
      return run(out, err, about);
    }
    String absent = UnsupportedCommands.explanation(first);
    if (absent != null) {
      err.println(absent);
      return CommandLine.ExitCode.USAGE;
    }
    CommandLine line = new CommandLine(new Main());
    addCommands(line, first);
    line.setHelpFactory(Usage::new);
    // If an option is given twice, the last one counts, as in Consul.
    line.setOverwrittenOptionsAllowed(true);
    // As in Consul, everything after the first positional argument is data, even "-1".
    line.setStopAtPositional(true);
    // Some commands take "@FILE" as data; picocli would replace it by the content of the file.
    line.setExpandAtFiles(false);
    for (String name : List.of("why", "history", "ack")) {
      CommandLine command = line.getSubcommands().get(name);
      if (command != null) {
        // They take one argument only, and operators often add options after it.
        command.setStopAtPositional(false);
      }
    }
    line.setOut(out);
    line.setErr(err);
    line.setExecutionExceptionHandler(
        (failure, command, _) -> {
          if (!(failure instanceof ApiException)) {
            throw failure;
          }
          command.getErr().println(failure.getMessage());
          return FAILED;
        });
    int status = line.execute(Arguments.oneDash(line, args));
    return out.checkError() ? outputLost(Output.loss(out), err) : status;
  }

  /** Reports lost output, so that a truncated backup is not taken for a complete one. */
  private static int outputLost(String why, PrintWriter err) {
    if (!why.isEmpty()) {
      err.println("Error writing to standard output: " + why + ". The output is incomplete.");
    }
    return FAILED;
  }

  /** Adds only the command that is named: reading the options of all takes longer than most run. */
  private static void addCommands(CommandLine line, String named) {
    COMMANDS.forEach(
        (name, supplier) -> {
          if (name.equals(named) || !COMMANDS.containsKey(named)) {
            CommandLine command = new CommandLine(supplier.get());
            if (command.getCommand() instanceof AgentCommand agent) {
              agent.addConsulOptions(command.getCommandSpec());
            }
            line.addSubcommand(name, command);
          }
        });
  }

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "Name a command, such as members.");
  }
}
