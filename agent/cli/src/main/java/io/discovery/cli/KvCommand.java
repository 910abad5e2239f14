package io.discovery.cli;

import io.discovery.command.ApiException;
import io.discovery.command.VerbGroup;
import io.discovery.os.FileFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;

/** {@code kv}: the key/value store. */
@Command(
    name = "kv",
    description = "Reads and writes the key/value store.",
    subcommands = {
      KvDeleteCommand.class,
      KvExportCommand.class,
      KvGetCommand.class,
      KvHistoryCommand.class,
      KvImportCommand.class,
      KvPutCommand.class
    })
final class KvCommand extends VerbGroup {

  /** Removes a leading slash, which users of paths often type; keys have none. */
  static String key(String given) {
    return given.startsWith("/") ? given.substring(1) : given;
  }

  /** Returns the data that an argument means: the text itself, a file or standard input. */
  static byte[] data(String word) throws IOException {
    if (word.equals("-")) {
      return System.in.readAllBytes();
    }
    return word.startsWith("@") ? file(word.substring(1)) : word.getBytes(StandardCharsets.UTF_8);
  }

  private static byte[] file(String name) {
    try {
      return Files.readAllBytes(Path.of(name));
    } catch (IOException e) {
      throw new ApiException("Error! Failed to read file: " + FileFailure.why(e));
    }
  }
}
