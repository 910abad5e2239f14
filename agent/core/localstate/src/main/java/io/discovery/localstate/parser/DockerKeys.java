package io.discovery.localstate.parser;

import io.discovery.document.Fields;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.DefinitionPermissions;
import java.util.List;

/** The keys of a check that runs a program in a container. */
final class DockerKeys {
  private static final DefinitionKey CONTAINER =
      DefinitionKey.text(
              "docker_container_id",
              ValueForm.Shape.of(
                  "[A-Za-z0-9][A-Za-z0-9_.-]*",
                  "is not the id or the name of a container",
                  "write an id or a name that \"docker ps\" shows"))
          .doc("The id or the name of the container in which `args` runs.");

  private static final DefinitionKey SHELL =
      DefinitionKey.text("shell").doc("The shell that runs `script`; `/bin/sh` if it is not set.");

  static final CheckKindSchema KIND =
      new CheckKindSchema(
          "docker",
          List.of(CONTAINER),
          List.of(ScriptKeys.ARGS, ScriptKeys.SCRIPT, SHELL),
          true,
          DockerKeys::read);

  private DockerKeys() {}

  private static CheckKind read(Fields fields, DefinitionPermissions trust) {
    if (!ScriptKeys.KIND.given(fields)) {
      CONTAINER.refuse(
          fields,
          "a docker check needs a command",
          "write \"args\": [\"/bin/check\"] with the path of a program in the container");
    }
    String shell = SHELL.text(fields);
    if (!shell.isEmpty() && !ScriptKeys.SCRIPT.given(fields)) {
      fields.noticeHarmless(
          SHELL.name(), "\"args\" runs without a shell, so this value has no effect");
    }
    return new CheckKind.Docker(
        CONTAINER.text(fields),
        ScriptKeys.command(fields, shell.isEmpty() ? ScriptKeys.SHELL : shell, trust));
  }
}
