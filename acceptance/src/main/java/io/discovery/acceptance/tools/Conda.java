package io.discovery.acceptance.tools;

import io.discovery.acceptance.Command;
import java.nio.file.Path;
import java.time.Duration;

/** Programs that Debian lacks. They are downloaded from conda-forge on first use. */
public final class Conda {
  /** For a download on a busy machine. */
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private Conda() {}

  /**
   * Returns the path of a program.
   *
   * @param release its package with the version that docs/integrate/tools.md names, as NAME=VERSION
   */
  public static String program(String release, String name) {
    return prefix(release).resolve("bin").resolve(name).toString();
  }

  /** Returns the directory that contains the files of such a package. */
  public static Path prefix(String release) {
    Command fetch = Command.of("src/main/sh/fetch-conda", release).within(TIMEOUT);
    return Path.of(fetch.text().strip(), "..").normalize();
  }
}
