package io.discovery.command;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Help of a command: first its own options, then the options for the connection to the agent. */
final class Usage extends Help {
  private static final String CONNECTION_HEADING = "\nConnection to the agent:\n";

  private final List<OptionSpec> commandOptions;
  private final List<OptionSpec> connection = new ArrayList<>();

  Usage(CommandSpec command, ColorScheme colours) {
    super(command, colours);
    // A full synopsis would consist mostly of connection options.
    command.usageMessage().abbreviateSynopsis(true);
    if (Arguments.takesService(command) && command.usageMessage().customSynopsis().length == 0) {
      String service = command.findOption("-service").required() ? "SERVICE" : "[SERVICE]";
      command.usageMessage().customSynopsis(command.qualifiedName() + " [OPTIONS] " + service);
    }
    for (CommandSpec mixin : command.mixins().values()) {
      if (mixin.userObject() instanceof HttpOptions) {
        connection.addAll(mixin.options());
      }
    }
    commandOptions = new ArrayList<>(command.options());
    // Picocli hides them only in its own lists.
    commandOptions.removeIf(OptionSpec::hidden);
    commandOptions.removeAll(connection);
  }

  @Override
  public String optionList() {
    String usage = optionListExcludingGroups(commandOptions) + optionListGroupSections();
    if (Arguments.takesService(commandSpec())) {
      usage += "\nThe argument is short for -service.\n";
    }
    return connection.isEmpty()
        ? usage
        : usage + CONNECTION_HEADING + optionListExcludingGroups(connection);
  }

  @Override
  public String commandListHeading(Object... parameters) {
    return commandSpec().parent() == null ? "" : super.commandListHeading(parameters);
  }

  @Override
  public String commandList() {
    return commandSpec().parent() == null ? HelpGroups.of(this) : super.commandList();
  }

  /** Prints flags without the label of their optional value, as in {@code -enable=false}. */
  @Override
  public IParamLabelRenderer parameterLabelRenderer() {
    IParamLabelRenderer standard = super.parameterLabelRenderer();
    return new IParamLabelRenderer() {
      @Override
      public Ansi.Text renderParameterLabel(ArgSpec argument, Ansi ansi, List<Ansi.IStyle> styles) {
        return argument instanceof OptionSpec && argument.arity().min() == 0
            ? ansi.text("")
            : standard.renderParameterLabel(argument, ansi, styles);
      }

      @Override
      public String separator() {
        return standard.separator();
      }
    };
  }
}
