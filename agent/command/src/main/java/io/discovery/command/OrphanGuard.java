package io.discovery.command;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;

/**
 * Stops a program and its descendants if this process dies without doing so, as after SIGKILL or a
 * crash. They would otherwise go on after their lock or turn has expired. The guard is a shell that
 * waits for the end of a pipe from this process.
 */
final class OrphanGuard {
  /** The first line is the program's process id, and a second one dismisses the guard. */
  private static final String SCRIPT =
      """
      trap '' HUP INT QUIT TERM USR1 USR2
      read -r program || exit
      read -r ended && exit
      family() {
        for parent; do
          echo "$parent"
          family $(grep -ls "^PPid:.$parent$" /proc/[0-9]*/status | cut -d/ -f3)
        done
      }
      all=$(family "$program")
      kill -TERM $all
      sleep "$1"
      kill -KILL $(family $all)
      """;

  private final OutputStream pipe;

  /** Starts a guard before its program, so that none runs if the guard cannot. */
  OrphanGuard(long graceSeconds) throws IOException {
    ProcessBuilder shell =
        new ProcessBuilder("/bin/sh", "-c", SCRIPT, "discovery-guard", Long.toString(graceSeconds))
            .redirectOutput(Redirect.DISCARD)
            .redirectError(Redirect.DISCARD);
    shell.environment().clear();
    shell.environment().put("PATH", "/usr/bin:/bin");
    pipe = shell.start().getOutputStream();
  }

  void watch(int program) throws IOException {
    pipe.write((program + "\n").getBytes(StandardCharsets.US_ASCII));
    pipe.flush();
  }

  /** Ends the guard after its program has ended. */
  void dismiss() {
    try (pipe) {
      pipe.write('\n');
    } catch (IOException e) {
      // Somebody has killed the guard.
    }
  }
}
