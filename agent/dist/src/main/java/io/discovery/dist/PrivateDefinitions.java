package io.discovery.dist;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * The definitions of a trained agent, in a temporary directory that only this user may write. An
 * agent runs no program for a definition that others may write, and with umask 002 the group may
 * write the clone and the directories above it.
 */
final class PrivateDefinitions implements AutoCloseable {
  private final Path directory;

  PrivateDefinitions() throws IOException {
    directory = Files.createTempDirectory("discovery-training-");
  }

  Path directory() {
    return directory;
  }

  /** Writes a definition file as tools do: into a temporary file that is then renamed. */
  void write(String name, String text) throws IOException {
    // A temporary file has the mode 600, whatever the umask is.
    Path temporary = Files.writeString(Files.createTempFile(directory, ".", ".new"), text);
    Files.move(temporary, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }

  void delete(String name) throws IOException {
    Files.delete(directory.resolve(name));
  }

  @Override
  public void close() throws IOException {
    Folders.delete(directory);
  }
}
