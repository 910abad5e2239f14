package io.discovery.config;

import io.discovery.config.schema.ConfigException;
import io.discovery.document.FileFormat;
import io.discovery.document.JsonDocument;
import io.discovery.os.FileFailure;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A configuration file with its content.
 *
 * @param named whether the command line names the file; otherwise it is in a directory that the
 *     command line names
 * @param trusted whether only root and the agent's user can have written it, as far as that was
 *     checked
 * @param content may contain secrets; must not be modified
 */
public record ConfigFile(Path path, boolean named, boolean trusted, byte[] content) {
  /** Reads a file; returns null if it cannot contain configuration. */
  static @Nullable ConfigFile read(Path path, boolean named) throws ConfigException {
    try {
      if (Files.size(path) > JsonDocument.MAX_BYTES) {
        if (named) {
          // The agent must not start without the settings of this file, such as its ACLs.
          throw new ConfigException(
              "configuration %s is larger than %d bytes".formatted(path, JsonDocument.MAX_BYTES),
              "split it into several files");
        }
        return null;
      }
      byte[] content = Files.readAllBytes(path);
      return named && isBlank(content) ? null : new ConfigFile(path, named, false, content);
    } catch (IOException e) {
      if (named) {
        throw new ConfigException(
            "configuration " + path + " cannot be read (" + FileFailure.why(e) + ")",
            "create it, or correct the path or its permissions");
      }
      return null;
    }
  }

  /** A blank file is an empty configuration: tools create a file first and fill it later. */
  private static boolean isBlank(byte[] bytes) {
    for (byte b : bytes) {
      if (b > ' ') {
        return false;
      }
    }
    return true;
  }

  /** Paths of the configuration files in a directory, in alphabetical order. */
  static List<Path> in(Path directory, FileFormat format) throws ConfigException {
    List<Path> found = new ArrayList<>();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
      for (Path entry : entries) {
        String name = String.valueOf(entry.getFileName());
        if (format.includes(name) && Files.isRegularFile(entry)) {
          found.add(entry);
        }
      }
    } catch (IOException e) {
      throw new ConfigException(
          "configuration directory " + directory + " cannot be read (" + FileFailure.why(e) + ")",
          "correct its permissions, or specify another directory with -config-dir");
    }
    Collections.sort(found);
    return found;
  }

  /** Without the content, because secrets must not get into a log. */
  @Override
  public String toString() {
    return path.toString();
  }
}
