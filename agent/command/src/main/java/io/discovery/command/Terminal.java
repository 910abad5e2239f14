package io.discovery.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** What a standard stream is connected to. */
public enum Terminal {
  /** A file, a pipe, or a terminal without escape codes. */
  NONE,
  MONOCHROME,
  COLOUR;

  /** The JDK's console says nothing of a single stream, and a native call would slow the start. */
  public static Terminal of(int descriptor) {
    try {
      Path device = Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor));
      return of(device.toString(), System.getenv());
    } catch (IOException e) {
      return NONE;
    }
  }

  static Terminal of(String device, Map<String, String> environment) {
    if (!(device.startsWith("/dev/pts/") || device.startsWith("/dev/tty"))
        || "dumb".equals(environment.get("TERM"))) {
      return NONE;
    }
    // Programs that read from a pseudo-terminal often have no TERM.
    boolean described = !environment.getOrDefault("TERM", "").isEmpty();
    return described && environment.getOrDefault("NO_COLOR", "").isEmpty() ? COLOUR : MONOCHROME;
  }

  static Terminal of(PrintWriter writer) {
    return writer instanceof Output output ? output.terminal() : NONE;
  }
}
