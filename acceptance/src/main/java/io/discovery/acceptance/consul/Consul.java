package io.discovery.acceptance.consul;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;

/** Consul 1.8.7 from Debian's packages, which are downloaded on first use. */
public final class Consul {
  private static final Path DIRECTORY = Path.of("target/consul").toAbsolutePath();

  /** Outlives a clean build, because Go would compile its standard library again. */
  private static final Path GO_CACHE =
      Path.of(
          Objects.requireNonNullElse(
              System.getenv("XDG_CACHE_HOME"), System.getenv("HOME") + "/.cache"),
          "discovery",
          "go");

  /** For a download or a compilation on a busy machine. */
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private Consul() {}

  /** Returns the path of the command {@code consul}. */
  public static Path command() {
    return fetched().resolve("usr/bin/consul");
  }

  /** Returns Consul in the form of a distribution, so that {@link Agent} can run it. */
  public static Distribution distribution() throws IOException {
    Distribution consul = new Distribution(Distribution.directory("consul"));
    Files.createDirectories(consul.launcher().getParent());
    Files.createSymbolicLink(consul.launcher(), command());
    return consul;
  }

  /** Compiles a Go program that imports Consul's package {@code api}; returns the executable. */
  public static Path compile(Path source) {
    Path executable = fetched().resolve("go-client");
    Command.of("go", "build", "-o", executable.toString(), source.toString())
        .with("GO111MODULE", "off")
        .with("CGO_ENABLED", "0")
        .with("GOPATH", DIRECTORY.resolve("usr/share/gocode").toString())
        .with("GOCACHE", GO_CACHE.toString())
        .within(TIMEOUT)
        .check();
    return executable;
  }

  private static Path fetched() {
    Command.of("src/main/sh/fetch-consul", DIRECTORY.toString()).within(TIMEOUT).check();
    return DIRECTORY;
  }
}
