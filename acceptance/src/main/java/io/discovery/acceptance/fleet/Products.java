package io.discovery.acceptance.fleet;

import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The packages that users install.
 *
 * @param agent the package of the agent
 * @param modules a tree of the Puppet modules
 */
record Products(Path agent, Path modules) {
  static final Path PROJECT = Distribution.BUILT.home().resolve("../../../..").normalize();

  /** Long enough for a whole build, when a developer starts a single test. */
  private static final Duration TIMEOUT = Duration.ofMinutes(15);

  /** Builds the packages from the distribution that the build has just made. */
  static Products built() {
    // The developer's own repository must not get the commits of a test run.
    Command.of("./run", "--package", "--allow-old-jdk", "--to=target/acceptance/published")
        .in(PROJECT)
        .within(TIMEOUT)
        .check();
    return new Products(agentPackage(), PROJECT.resolve("target/puppet/modules"));
  }

  /** Returns the same files as a package of another version. */
  static Path packageOf(String version) {
    Path out = PROJECT.resolve("target/acceptance/packages");
    String path =
        Command.of(
                PROJECT.resolve("agent/dist/src/main/deb/build"),
                Distribution.BUILT.home().toString(),
                version,
                out.toString())
            .text()
            .strip();
    return Path.of(path);
  }

  private static Path agentPackage() {
    String architecture = Command.of("dpkg", "--print-architecture").text().strip();
    Path directory = PROJECT.resolve("agent/dist/target");
    try (DirectoryStream<Path> found =
        Files.newDirectoryStream(directory, "discovery_*_" + architecture + ".deb")) {
      for (Path one : found) {
        return one;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    throw new AssertionError(
        "./run --package left no package for " + architecture + " in " + directory);
  }
}
