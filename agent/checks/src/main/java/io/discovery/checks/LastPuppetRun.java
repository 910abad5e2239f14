package io.discovery.checks;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The last Puppet run of this machine.
 *
 * @param ended seconds since the epoch
 * @param configVersion the version of its catalog, often a commit
 * @param changed number of changed resources
 * @param failed number of failed resources
 * @param failures why the run failed, as the check {@code puppet} says it; empty if it did not
 * @param resources the first of the changed resources; empty if they are unknown
 */
public record LastPuppetRun(
    long ended,
    String configVersion,
    long changed,
    long failed,
    List<String> failures,
    List<Resource> resources) {
  /** The unit {@code discovery-puppet} writes a hundred lines at most. */
  private static final int MAX_RESOURCES_BYTES = 64 << 10;

  /**
   * A resource.
   *
   * @param name such as {@code Service[nginx]}
   * @param path the classes and defined resources that contain it
   */
  public record Resource(String name, String path) {}

  /** Reads the directory of Puppet's state; null if it shows no run. Blocks. */
  public static @Nullable LastPuppetRun in(Path directory) {
    if (!(PuppetRunner.readState(directory).found()
        instanceof PuppetVerdict.Found.Run(RunSummary run))) {
      return null;
    }
    return new LastPuppetRun(
        run.lastRun(),
        run.configVersion(),
        run.changed(),
        run.failed(),
        PuppetVerdict.failures(run),
        run.changed() == 0 ? List.of() : resources(directory.resolve("changed_resources")));
  }

  private static List<Resource> resources(Path file) {
    if (!Files.isRegularFile(file)) {
      return List.of();
    }
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(MAX_RESOURCES_BYTES), StandardCharsets.UTF_8)
          .lines()
          .map(line -> line.split("\t", 2))
          .map(parts -> new Resource(parts[0], parts.length > 1 ? parts[1] : ""))
          .toList();
    } catch (IOException e) {
      return List.of();
    }
  }
}
