package io.discovery.checks.process;

import io.discovery.document.secret.CommandLine;
import io.discovery.os.FileTrust;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Finds programs, and selects the part of the agent's environment that they inherit. */
final class ProgramEnvironment {
  /** Search path for programs if the agent itself has no PATH. */
  private static final String DEFAULT_PATH =
      "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  /** Variables that programs inherit. Others may hold secrets of the agent, such as tokens. */
  private static final String[] INHERITED = {
    "HOME", "LANG", "LC_ALL", "LC_CTYPE", "LC_MESSAGES", "LOGNAME", "TMPDIR", "TZ", "USER"
  };

  private ProgramEnvironment() {}

  static Map<String, String> environment() {
    Map<String, String> environment = new TreeMap<>();
    for (String name : INHERITED) {
      String value = System.getenv(name);
      if (value != null) {
        environment.put(name, value);
      }
    }
    environment.put("PATH", path());
    return environment;
  }

  private static String path() {
    String path = System.getenv("PATH");
    return path == null || path.isEmpty() ? DEFAULT_PATH : path;
  }

  /** Finds the file of a program. Errors are worded as by Go, and so by Consul. */
  static String find(String name) throws IOException {
    try {
      if (name.indexOf('/') >= 0) {
        return executable(name);
      }
      for (String directory : path().split(":", -1)) {
        Path candidate = Path.of(directory, name);
        if (candidate.isAbsolute() && isExecutable(candidate)) {
          refuseWritableByOthers(candidate);
          return candidate.toString();
        }
      }
    } catch (InvalidPathException e) {
      throw new IOException("exec: \"" + shown(name) + "\": not a file name", e);
    }
    throw new IOException("exec: \"" + shown(name) + "\": executable file not found in $PATH");
  }

  /** A name that is no file may be a whole command, with its password. */
  private static String shown(String name) {
    return CommandLine.of(name).program();
  }

  private static String executable(String name) throws IOException {
    Path file = Path.of(name);
    if (!Files.exists(file)) {
      throw new IOException("fork/exec " + shown(name) + ": no such file or directory");
    }
    if (!isExecutable(file)) {
      throw new IOException("fork/exec " + name + ": permission denied");
    }
    refuseWritableByOthers(file);
    return name;
  }

  /** Refuses a program that other users can write: they could make the agent run anything. */
  private static void refuseWritableByOthers(Path file) throws IOException {
    FileTrust.Violation others = FileTrust.of(file);
    if (others != null) {
      throw new IOException(
          file + " is not run, because " + others.reason() + "; " + others.remedy());
    }
  }

  private static boolean isExecutable(Path file) {
    return Files.isRegularFile(file) && Files.isExecutable(file);
  }
}
