package io.discovery.cli;

import io.discovery.command.Arguments;
import io.discovery.config.AgentOptions;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses the arguments of {@code discovery agent} if they only name configuration files and
 * directories, as service managers pass them. This avoids loading picocli, which takes a tenth of
 * the agent's start time.
 */
final class FileArguments {
  private FileArguments() {}

  /** Returns the same options as {@link AgentCommand}; null if picocli has to parse them. */
  static @Nullable AgentOptions read(String[] args) {
    if (args.length == 0 || !args[0].equals("agent")) {
      return null;
    }
    AgentOptions options = new AgentOptions();
    for (int i = 1; i < args.length; i++) {
      int equals = args[i].indexOf('=');
      String name = equals < 0 ? args[i] : args[i].substring(0, equals);
      String value = "";
      if (equals >= 0) {
        value = args[i].substring(equals + 1);
      } else if (i + 1 < args.length) {
        value = args[++i];
      }
      boolean namesFiles = List.of("-config-file", "-config-dir").contains(Arguments.oneDash(name));
      if (!namesFiles || value.isEmpty() || value.startsWith("-")) {
        return null;
      }
      options.configFiles.add(Path.of(value));
    }
    return options;
  }
}
