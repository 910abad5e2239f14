package io.discovery.acceptance;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * One copy of the distribution.
 *
 * @param home its folder
 */
public record Distribution(Path home) {
  /** Returns the distribution that the build made. */
  public static final Distribution BUILT =
      new Distribution(Path.of(System.getProperty("acceptance.distribution")).normalize());

  private static final Path WORK =
      WorkDirectory.trusted(Path.of(System.getProperty("acceptance.work")));

  /** For a whole build on a busy machine. */
  private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(30);

  /** Returns the distribution of a released version, which is built on first use. */
  public static Distribution released(String version) {
    Command build = Command.of("src/main/sh/build-release", version).within(BUILD_TIMEOUT);
    return new Distribution(Path.of(build.text().strip()));
  }

  /** Returns the path of the command. */
  public Path launcher() {
    return home.resolve("bin").resolve("discovery");
  }

  /** Returns a verb of the command, ready to run. */
  public Command command(String... arguments) {
    return Command.of(launcher(), arguments);
  }

  /** Creates an empty directory that is kept after the test. */
  public static Path directory(String name) {
    return Unchecked.get(() -> Files.createTempDirectory(WORK, name + "-"));
  }
}
