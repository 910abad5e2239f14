package io.discovery.fleet;

import io.discovery.catalog.fleet.PuppetRun;
import io.discovery.catalog.fleet.ResourceChange;
import io.discovery.checks.PuppetFiles;
import io.discovery.fleet.part.FleetCommands;
import io.discovery.fleet.part.PuppetStatus;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.os.FileFailure;
import io.discovery.os.PrivateFile;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The states of Puppet that the servers lack. Belongs to the {@link Reporter}. */
final class RunReports {
  private static final System.Logger LOG = System.getLogger("io.discovery.fleet");

  /** Eight hours without servers, at Puppet's default interval. */
  private static final int MAX_WAITING = 16;

  /** Steps for which a summary waits for its report, which "puppet apply" saves without a lock. */
  private static final int STEPS_FOR_REPORT = 2;

  private record Waiting(PuppetStatus status, List<ResourceChange> resources) {}

  private final String node;
  private final Path directory;
  private final Path unsent;
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private long fingerprint;
  private @Nullable PuppetFiles files;
  private int stepsToWait;
  private @Nullable Long partialFingerprint;
  private @Nullable Waiting newest;
  private @Nullable Waiting saved;

  RunReports(String node, Path directory, Path data) {
    this.node = node;
    this.directory = directory;
    unsent = data.resolve("unsent-run");
    try {
      if (Files.exists(unsent)) {
        var report = FleetCommands.ReportPuppet.ofBytes(Files.readAllBytes(unsent));
        saved = new Waiting(report.status(), report.resources());
        waiting.add(saved);
      }
    } catch (IOException | IllegalArgumentException e) {
      LOG.log(Level.WARNING, "cannot read the unreported run of Puppet from " + unsent, e);
    }
  }

  /** Reads the files if they have changed. */
  void read(Collection<CheckDefinition> checks) {
    long now = PuppetFiles.fingerprint(directory);
    if (now != fingerprint) {
      fingerprint = now;
      files = PuppetFiles.read(directory);
      stepsToWait = files.hasReport() ? 0 : STEPS_FOR_REPORT;
    }
    if (stepsToWait > 0) {
      stepsToWait--;
    } else if (files != null) {
      PuppetStatus status =
          new PuppetStatus(files.run(), files.disabled(), maxAge(checks).toSeconds());
      if (newest == null || !newest.status().equals(status)) {
        newest = new Waiting(status, sample(files.resources()));
        waiting.add(newest);
      }
    }
    readPartialRun(maxAge(checks));
    while (waiting.size() > MAX_WAITING) {
      waiting.removeFirst();
    }
    save();
  }

  /**
   * The version of a held machine is that of an earlier run, whose files Puppet has replaced. If
   * the servers lack that run, it must outlast a restart of the agent.
   */
  private void save() {
    Waiting last = null;
    for (Waiting each : waiting) {
      PuppetRun run = each.status().run();
      last = run != null && run.isInEffect() ? each : last;
    }
    last = Objects.equals(last, newest) ? null : last;
    if (Objects.equals(last, saved)) {
      return;
    }
    saved = last;
    try {
      if (last == null) {
        Files.deleteIfExists(unsent);
      } else {
        PrivateFile.replace(
            unsent,
            new FleetCommands.ReportPuppet(node, last.status(), last.resources(), 0).toBytes());
      }
    } catch (IOException e) {
      LOG.log(Level.WARNING, "cannot store the unreported run of Puppet: " + FileFailure.why(e));
    }
  }

  /** The servers do not store such a run, so one from before the agent's start is not repeated. */
  private void readPartialRun(Duration maxAge) {
    Path partial = PuppetFiles.ofPartialRun(directory);
    long now = PuppetFiles.fingerprint(partial);
    if (partialFingerprint != null && partialFingerprint != now) {
      PuppetFiles found = PuppetFiles.read(partial);
      PuppetRun run = found.run();
      if (run != null) {
        String disabled = files == null ? null : files.disabled();
        PuppetStatus status = new PuppetStatus(run.asPartial(), disabled, maxAge.toSeconds());
        waiting.add(new Waiting(status, sample(found.resources())));
      }
    }
    partialFingerprint = now;
  }

  /** The machine is overdue when its check of Puppet says so. */
  private static Duration maxAge(Collection<CheckDefinition> checks) {
    for (CheckDefinition each : checks) {
      if (each.kind() instanceof CheckKind.Puppet puppet) {
        return puppet.maxAge();
      }
    }
    return CheckKind.Puppet.DEFAULT_MAX_AGE;
  }

  /** As many as fit into a report, taken from each effect in turn. */
  private static List<ResourceChange> sample(List<ResourceChange> all) {
    List<List<ResourceChange>> effects =
        Stream.of(ResourceChange.Effect.values())
            .map(effect -> all.stream().filter(each -> each.effect() == effect).toList())
            .toList();
    return IntStream.range(0, all.size())
        .boxed()
        .flatMap(i -> effects.stream().filter(of -> i < of.size()).map(of -> of.get(i)))
        .limit(FleetCommands.ReportPuppet.MAX_RESOURCES)
        .toList();
  }

  /** The oldest report that waits; null if there is none. */
  FleetCommands.@Nullable ReportPuppet due(long seconds) {
    Waiting first = waiting.peekFirst();
    return first == null
        ? null
        : new FleetCommands.ReportPuppet(node, first.status(), first.resources(), seconds);
  }

  void accepted(FleetCommands.ReportPuppet report) {
    waiting.removeFirstOccurrence(new Waiting(report.status(), report.resources()));
  }

  /** Reports the newest state again. */
  void repeat() {
    if (waiting.isEmpty() && newest != null) {
      waiting.add(newest);
    }
  }
}
