package io.discovery.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.jspecify.annotations.Nullable;

/**
 * The file in which init scripts and monitors find the process id of the agent. The file of an
 * earlier process is overwritten. All methods block.
 */
public final class PidFile {
  private final @Nullable Path file;
  private final String own = Long.toString(ProcessHandle.current().pid());

  /**
   * Does not access the file yet.
   *
   * @param file the file, or null if none is configured
   */
  public PidFile(@Nullable Path file) {
    this.file = file;
  }

  /** Writes the id of this process. Readers never see a partial id. */
  public void write() throws IOException {
    if (file == null) {
      return;
    }
    Path temporary = file.resolveSibling(file.getFileName() + ".new");
    try {
      Files.writeString(temporary, own);
      Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      writeInPlace(file, temporary);
    }
  }

  /**
   * Scripts that start the agent as another user often create the file for it, but give it no right
   * to write the directory.
   */
  private void writeInPlace(Path file, Path temporary) throws IOException {
    try {
      Files.deleteIfExists(temporary);
      Files.writeString(file, own);
    } catch (IOException e) {
      throw new IOException(
          "pid_file %s cannot be written: %s; allow user %s to write it, or configure another file"
              .formatted(file, FileFailure.why(e), System.getProperty("user.name")),
          e);
    }
  }

  /** Removes the file unless it contains the id of another process by now. */
  public void remove() throws IOException {
    if (file != null && Files.exists(file) && Files.readString(file).strip().equals(own)) {
      Files.delete(file);
    }
  }
}
