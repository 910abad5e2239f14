package io.discovery.localstate.parser;

import io.discovery.document.Fields;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problem;
import io.discovery.document.SecretFields;
import io.discovery.document.secret.CommandLine;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.DefinitionPermissions;
import java.util.List;

/** The key of a check that runs a program. */
final class ScriptKeys {
  static final DefinitionKey ARGS =
      DefinitionKey.of("args", new ValueForm.Texts(Fields.MAX_ENTRIES, JsonDocument.MAX_BYTES))
          .alias("script_args")
          .doc(
              "The program and its arguments, each as a separate string; they are not passed to a"
                  + " shell.");

  static final DefinitionKey SCRIPT =
      DefinitionKey.text("script")
          .doc("A shell command line, as in Consul before 1.1; an alternative to `args`.");

  /** The keys of which a check with a command has one. */
  static final List<DefinitionKey> COMMAND = List.of(ARGS, SCRIPT);

  static final String SHELL = "/bin/sh";

  static final CheckKindSchema KIND =
      new CheckKindSchema(
          "script",
          COMMAND,
          List.of(),
          true,
          (fields, trust) -> new CheckKind.Script(command(fields, SHELL, trust)));

  private ScriptKeys() {}

  /**
   * Returns the program and its arguments.
   *
   * @param shell runs a command line
   */
  static CommandLine command(Fields fields, String shell, DefinitionPermissions trust) {
    boolean isLine = SCRIPT.given(fields);
    DefinitionKey key = isLine ? SCRIPT : ARGS;
    if (!trust.commands()) {
      fields.refuse(Problem.Kind.COMMAND_NOT_ALLOWED, key.name(), trust.reason(), trust.remedy());
    }
    if (isLine && ARGS.given(fields)) {
      SCRIPT.refuse(fields, "the check also has \"args\"", "keep one of the two");
    }
    CommandLine command =
        isLine
            ? CommandLine.of(shell, "-c", SCRIPT.secret(fields).reveal())
            : SecretFields.commandLine(fields, ARGS.name());
    List<String> args = command.reveal();
    for (String arg : args) {
      if (arg.indexOf('\0') >= 0) {
        key.refuse(fields, "contains a NUL character", "remove it");
      }
    }
    if (!args.isEmpty() && (isLine ? args.getLast() : args.getFirst()).isBlank()) {
      key.refuse(fields, "does not name a program", "write the path of the program first");
    }
    return command;
  }
}
