package io.discovery.os;

import io.discovery.document.shell.ShellWords;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Describes failures of file operations for operators. */
public final class FileFailure {
  private FileFailure() {}

  /**
   * Names the file and the cause. The message of the JDK's exception often contains only the file.
   */
  public static String why(Exception e) {
    return switch (e) {
      case NoSuchFileException missing -> missing.getFile() + ": no such file or directory";
      case AccessDeniedException denied -> denied.getFile() + ": permission denied";
      case NotDirectoryException other -> other.getFile() + ": not a directory";
      case FileAlreadyExistsException existing ->
          existing.getFile() + ": exists, but is not a directory";
      default -> String.valueOf(e.getMessage());
    };
  }

  /**
   * Describes why an agent could not start. If the data directory belongs to another user, the
   * message includes the remedy: an agent that was once started by root leaves files that the
   * service's user may not use.
   */
  public static String why(Exception e, Path dataDirectory) {
    for (Throwable cause = e; cause != null; cause = cause.getCause()) {
      if (cause instanceof AccessDeniedException denied && isIn(dataDirectory, denied.getFile())) {
        String user = System.getProperty("user.name");
        return why(e)
            + ". The agent runs as user %s, which must own %s and all files in it;"
                .formatted(user, dataDirectory)
            + " start the agent as the directory's owner, or run: %s"
                .formatted(ShellWords.of("chown", "-R", user + ":", dataDirectory.toString()));
      }
    }
    return why(e);
  }

  private static boolean isIn(Path directory, @Nullable String file) {
    if (file == null) {
      return false;
    }
    Path path = Path.of(file);
    try {
      return path.startsWith(directory) || path.startsWith(directory.toRealPath());
    } catch (IOException e) {
      return false;
    }
  }
}
