package io.discovery.cli;

import io.discovery.agent.Version;
import io.discovery.api.json.Json;
import io.discovery.command.FormatOption;
import io.discovery.command.Verb;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code version}. */
@Command(name = "version", description = "Prints the version.")
final class VersionCommand extends Verb {
  @Mixin private FormatOption format;

  @Option(
      names = "-v",
      description =
          "Also prints the Java version, and whether Java uses its AOT cache for a faster start.")
  private boolean verbose;

  @Override
  protected void run() {
    if (format.isJson()) {
      record Build(String version, String revision, String prerelease) {}
      println(new String(Json.write(new Build(Version.CURRENT, "", "")), StandardCharsets.UTF_8));
      return;
    }
    println("discovery v" + Version.CURRENT);
    if (verbose) {
      println("Runtime    " + Runtime.version());
      println("AOT cache  " + (aotCacheInUse() ? "in use" : "not in use"));
    }
  }

  /** The Java runtime maps the cache into memory only if it accepts it. */
  private static boolean aotCacheInUse() {
    try (Stream<String> maps = Files.lines(Path.of("/proc/self/maps"))) {
      return maps.anyMatch(line -> line.endsWith(".aot"));
    } catch (IOException e) {
      return false;
    }
  }
}
