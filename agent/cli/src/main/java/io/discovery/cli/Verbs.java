package io.discovery.cli;

import static java.util.Map.entry;

import io.discovery.agent.Features;
import io.discovery.cli.acl.AclCommand;
import io.discovery.cli.kv.KvCommand;
import io.discovery.cli.kv.LockCommand;
import io.discovery.cli.members.EventCommand;
import io.discovery.cli.members.ForceLeaveCommand;
import io.discovery.cli.members.InfoCommand;
import io.discovery.cli.members.JoinCommand;
import io.discovery.cli.members.KeygenCommand;
import io.discovery.cli.members.KeyringCommand;
import io.discovery.cli.members.LeaveCommand;
import io.discovery.cli.members.MembersCommand;
import io.discovery.cli.members.MonitorCommand;
import io.discovery.cli.members.ReloadCommand;
import io.discovery.cli.members.RttCommand;
import io.discovery.cli.operator.OperatorCommand;
import io.discovery.cli.operator.RestartCommand;
import io.discovery.cli.services.CatalogCommand;
import io.discovery.cli.services.ConvertCommand;
import io.discovery.cli.services.DrainCommand;
import io.discovery.cli.services.HistoryCommand;
import io.discovery.cli.services.MaintCommand;
import io.discovery.cli.services.SchemaCommand;
import io.discovery.cli.services.ServicesCommand;
import io.discovery.cli.services.ValidateCommand;
import io.discovery.cli.services.WhyCommand;
import io.discovery.command.Arguments;
import io.discovery.command.RootCommand;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine;

/** The verbs of the command: those of this module, and those of the features. */
public final class Verbs {
  private static final Map<String, Class<?>> CORE =
      Map.ofEntries(
          entry("acl", AclCommand.class),
          entry("agent", AgentCommand.class),
          entry("catalog", CatalogCommand.class),
          entry("convert", ConvertCommand.class),
          entry("drain", DrainCommand.class),
          entry("event", EventCommand.class),
          entry("force-leave", ForceLeaveCommand.class),
          entry("history", HistoryCommand.class),
          entry("info", InfoCommand.class),
          entry("join", JoinCommand.class),
          entry("keygen", KeygenCommand.class),
          entry("keyring", KeyringCommand.class),
          entry("kv", KvCommand.class),
          entry("leave", LeaveCommand.class),
          entry("lock", LockCommand.class),
          entry("maint", MaintCommand.class),
          entry("members", MembersCommand.class),
          entry("monitor", MonitorCommand.class),
          entry("operator", OperatorCommand.class),
          entry("reload", ReloadCommand.class),
          entry("restart", RestartCommand.class),
          entry("rtt", RttCommand.class),
          entry("schema", SchemaCommand.class),
          entry("services", ServicesCommand.class),
          entry("validate", ValidateCommand.class),
          entry("version", VersionCommand.class),
          entry("why", WhyCommand.class));

  private Verbs() {}

  /** The parser of all verbs, from which the build generates man pages and completion. */
  public static CommandLine parser() {
    return RootCommand.parser(all().values());
  }

  private static Map<String, Class<?>> all() {
    Map<String, Class<?>> verbs = new TreeMap<>(CORE);
    Features.ALL.forEach(each -> verbs.putAll(each.verbs()));
    return verbs;
  }

  /** Runs the verb that the arguments name, and returns its exit status. */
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
    Map<String, Class<?>> verbs = all();
    // Only the verb that is named: reading the options of all takes longer than most run.
    Class<?> named = verbs.get(first);
    return RootCommand.execute(
        named == null ? verbs.values() : List.of(named), new InstalledAgent(), out, err, args);
  }
}
