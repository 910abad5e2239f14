package io.discovery.checks;

import io.discovery.catalog.fleet.PuppetRun;
import io.discovery.catalog.fleet.ResourceChange;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the directory of Puppet's state says about this machine.
 *
 * @param run the last one; null without a usable summary
 * @param hasReport whether the report of that run was read, too
 * @param resources the first of those that it has affected; empty if they are unknown
 * @param disabled why Puppet's agent is disabled, possibly empty; null if it is enabled
 */
public record PuppetFiles(
    @Nullable PuppetRun run,
    boolean hasReport,
    List<ResourceChange> resources,
    @Nullable String disabled) {
  /** The unit {@code discovery-puppet} writes three hundred lines at most. */
  private static final int MAX_RESOURCES_BYTES = 192 << 10;

  /** Reads the directory. Blocks. */
  public static PuppetFiles read(Path directory) {
    PuppetVerdict.State state = PuppetRunner.readState(directory);
    if (!(state.found() instanceof PuppetVerdict.Found.Run(RunSummary summary))) {
      return new PuppetFiles(null, false, List.of(), state.disabled());
    }
    PuppetRun run = runOf(summary);
    boolean affects = run.changed() > 0 || run.pending() > 0 || run.isFailure();
    return new PuppetFiles(
        run,
        summary.report() != null,
        affects ? readResources(directory.resolve("changed_resources")) : List.of(),
        state.disabled());
  }

  /**
   * The directory with the files of a run since the last whole one that has applied only a part of
   * the catalog, or another manifest.
   */
  public static Path ofPartialRun(Path directory) {
    return directory.resolve("partial");
  }

  /** A number that changes with the files, and is 0 without any. Blocks, but reads none. */
  public static long fingerprint(Path directory) {
    long mark = 0;
    for (String name : List.of("last_run_summary.yaml", "agent_disabled.lock")) {
      File file = directory.resolve(name).toFile();
      mark = (mark * 1_000_003 + file.lastModified()) * 1_000_003 + file.length();
    }
    return mark;
  }

  private static PuppetRun runOf(RunSummary of) {
    RunSummary.Report report = of.report();
    String failure = String.join(", ", PuppetVerdict.failures(of));
    PuppetRun.Outcome outcome;
    if (of.resources() == 0 || (report != null && report.aborted() && of.changed() == 0)) {
      outcome = PuppetRun.Outcome.NO_CATALOG;
    } else if (report == null ? of.noopEvents() > 0 && !of.held() : report.noop()) {
      // Only a report tells a single resource with noop from a run in noop mode.
      outcome = PuppetRun.Outcome.NOOP;
    } else if (!failure.isEmpty()) {
      outcome = PuppetRun.Outcome.FAILED;
    } else {
      outcome = of.held() ? PuppetRun.Outcome.HELD : PuppetRun.Outcome.APPLIED;
    }
    return new PuppetRun(
        of.lastRun() - of.seconds(),
        of.lastRun(),
        of.configVersion(),
        of.environment(),
        of.changed(),
        of.failed(),
        of.noopEvents(),
        outcome,
        of.held(),
        failure);
  }

  private static List<ResourceChange> readResources(Path file) {
    try {
      byte[] bytes = PuppetRunner.bytes(file, MAX_RESOURCES_BYTES);
      return bytes == null
          ? List.of()
          : new String(bytes, StandardCharsets.UTF_8).lines().map(PuppetFiles::resource).toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  private static ResourceChange resource(String line) {
    String[] columns = (line + "\t\t").split("\t", -1);
    return new ResourceChange(
        columns[0],
        columns[1],
        switch (columns[2]) {
          case "failed" -> ResourceChange.Effect.FAILED;
          case "held" -> ResourceChange.Effect.HELD;
          default -> ResourceChange.Effect.CHANGED;
        });
  }
}
