package io.discovery.local.definition;

import io.discovery.local.document.Fields;
import io.discovery.local.document.JsonDocument;
import java.util.List;

/** The key of a check that runs a program. */
final class ScriptKeys {
  static final DefinitionKey ARGS =
      DefinitionKey.of(
          "args",
          new ValueForm.Texts(Fields.MAX_ENTRIES, JsonDocument.MAX_BYTES),
          "",
          "The program and its arguments, each as a separate string; they are not passed to a"
              + " shell.",
          "script_args");

  static final CheckKindSchema KIND =
      new CheckKindSchema(
          "script",
          List.of(ARGS),
          List.of(),
          true,
          (fields, trust) -> new CheckKind.Script(command(fields, trust)));

  private ScriptKeys() {}

  static List<String> command(Fields fields, DefinitionPermissions trust) {
    if (!trust.commands()) {
      ARGS.refuse(fields, trust.reason(), trust.remedy());
    }
    List<String> args = fields.textList(ARGS.name());
    for (String arg : args) {
      if (arg.indexOf('\0') >= 0) {
        ARGS.refuse(fields, "contains a NUL character", "remove it");
      }
    }
    if (!args.isEmpty() && args.getFirst().isBlank()) {
      ARGS.refuse(fields, "does not name a program", "write the path of the program first");
    }
    return args;
  }
}
