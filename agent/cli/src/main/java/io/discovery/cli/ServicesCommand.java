package io.discovery.cli;

import io.discovery.command.ApiException;
import io.discovery.command.VerbGroup;
import io.discovery.document.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code services}: registers services with the local agent, for scripts. */
@Command(
    name = "services",
    description = {
      "Registers services with the local agent or deregisters them.",
      "Permanent services need no command: put a definition file into a directory of -config-dir."
    },
    subcommands = {ServicesDeregisterCommand.class, ServicesRegisterCommand.class})
final class ServicesCommand extends VerbGroup {

  /** Returns the services that definition files declare, unchanged. */
  static List<Value> in(List<Path> files) {
    List<Value> found = new ArrayList<>();
    for (Path file : files) {
      Value content = DocumentFile.read(file);
      int before = found.size();
      Value single = Json.member(content, "service");
      if (single != null) {
        found.add(single);
      }
      found.addAll(Json.items(Json.member(content, "services")));
      if (found.size() == before) {
        throw new ApiException("Error: " + file + " has neither \"service\" nor \"services\"");
      }
    }
    return found;
  }
}
