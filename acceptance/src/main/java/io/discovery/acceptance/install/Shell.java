package io.discovery.acceptance.install;

import io.discovery.acceptance.Command;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Runs scripts in one directory, which is also the home directory of their programs.
 *
 * @param directory an existing directory
 */
record Shell(Path directory) {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /**
   * Returns a script that ends at the first failing command; the arguments are $1, $2 and so on.
   */
  Command script(String text, Object... arguments) {
    String[] line = new String[arguments.length + 5];
    System.arraycopy(new String[] {"-euo", "pipefail", "-c", text, "script"}, 0, line, 0, 5);
    for (int i = 0; i < arguments.length; i++) {
      line[i + 5] = arguments[i].toString();
    }
    return Command.of(Path.of("bash"), line)
        .in(directory)
        .with("HOME", directory.toString())
        .with("LC_ALL", "C.UTF-8")
        .with("no_proxy", "127.0.0.1")
        .within(TIMEOUT);
  }

  /** Runs a script that must succeed; returns all its output. */
  String run(String text, Object... arguments) {
    return script(text, arguments).check().output().strip();
  }

  /** Runs a script that must fail; returns all its output. */
  String refuse(String text, Object... arguments) {
    Command.Finished finished = script(text, arguments).run();
    if (finished.status() == 0) {
      throw new AssertionError("no failure of " + text + ": " + finished.output());
    }
    return finished.output();
  }

  /** Changes the byte in the middle of a file; a second call restores it. */
  static void changeOneByte(Path file) throws IOException {
    try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
      open.seek(open.length() / 2);
      int before = open.read();
      open.seek(open.length() / 2);
      open.write(before ^ 1);
    }
  }
}
