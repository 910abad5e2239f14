package io.discovery.config;

import io.discovery.document.Fields;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Settings of automatic snapshots, while they are read. */
final class SnapshotsDraft {
  /** If all servers are lost, at most the writes of one day are lost. */
  private static final Duration EVERY = Duration.ofDays(1);

  /** One week, in which an accidental deletion can be noticed. */
  private static final int KEEP = 7;

  /** The names of snapshots have a resolution of one second. */
  private static final Duration SHORTEST = Duration.ofSeconds(1);

  /** Hourly snapshots of more than a year. */
  private static final int MAX_KEEP = 10_000;

  /**
   * Suffix of the default directory, which is next to the data directory: if the data directory is
   * deleted, the backups remain.
   */
  private static final String SUFFIX = "-snapshots";

  private Duration every = EVERY;
  private int keep = KEEP;
  private String directory = "";

  void read(@Nullable Fields fields) {
    if (fields == null) {
      return;
    }
    every = fields.duration("every", every);
    if (!every.isZero() && every.compareTo(SHORTEST) < 0) {
      fields.refuse("every", "is shorter than a second", "write one such as 24h, or 0 for none");
    }
    keep = Math.toIntExact(fields.integer("keep", keep, 1, MAX_KEEP));
    directory = fields.text("directory", directory);
    if (!directory.isEmpty() && !directory.startsWith("/")) {
      fields.refuse(
          "directory", "is not an absolute path", "write one such as /var/backups/discovery");
    }
    fields.finish();
  }

  /** The complete settings; null if this agent makes no snapshots. */
  AgentConfig.@Nullable Snapshots finish(boolean server, String dataDirectory) {
    if (!server || dataDirectory.isEmpty() || every.isZero()) {
      return null;
    }
    Path data = Path.of(dataDirectory).toAbsolutePath().normalize();
    return new AgentConfig.Snapshots(
        every,
        keep,
        directory.isEmpty()
            ? data.resolveSibling(data.getFileName() + SUFFIX)
            : Path.of(directory).normalize());
  }
}
