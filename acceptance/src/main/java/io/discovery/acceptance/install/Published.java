package io.discovery.acceptance.install;

import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A published directory with its own signing key. The steps of {@code ./run --package} are called
 * one by one, because that command replaces files that other tests use.
 *
 * @param home an empty directory with a short path, because it gets the socket of GnuPG's agent
 * @param url the address of {@link #directory()} for clients
 */
public record Published(Path home, String url) {
  /** The root of the checkout. */
  public static final Path PROJECT = Distribution.BUILT.home().resolve("../../../..").normalize();

  /** Packages take half a minute of CPU time, and may get a small share of a busy machine. */
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /** Returns a directory that clients read from the file system. */
  public static Published local(Path home) {
    return new Published(home, "file://" + home.resolve("published"));
  }

  /** Returns the directory that a web server would serve. */
  public Path directory() {
    return home.resolve("published");
  }

  /** Returns a file of the directory. */
  public Path file(String path) {
    return directory().resolve(path);
  }

  /** Builds the modules of the checkout; returns the directory with their archives for a Forge. */
  public Path buildModules() {
    Path built = home.resolve("puppet");
    step("spec/bin/build-modules", built.toString()).check();
    return built;
  }

  /** Returns the step that publishes the modules in a directory. */
  public Command modules(Path modules) {
    return step("packaging/publish-modules", directory().toString(), modules.toString());
  }

  /** Returns the step that publishes packages. */
  public Command packages(String formats, String version, Path... distributions) {
    List<String> arguments = new ArrayList<>(List.of(directory().toString(), formats, version));
    for (Path distribution : distributions) {
      arguments.add(distribution.toString());
    }
    return step("packaging/publish-packages", arguments.toArray(String[]::new));
  }

  private Command step(String script, String... arguments) {
    return Command.of(PROJECT.resolve(script), arguments)
        .with("XDG_DATA_HOME", home.resolve("data").toString())
        .with("DISCOVERY_URL", url)
        .within(TIMEOUT);
  }
}
