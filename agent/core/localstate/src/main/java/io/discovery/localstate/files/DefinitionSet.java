package io.discovery.localstate.files;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.discovery.document.FileFormat;
import io.discovery.document.Problem;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.Declared;
import io.discovery.localstate.definition.DeclaredId;
import io.discovery.localstate.definition.DefinitionPermissions;
import io.discovery.localstate.parser.DefinitionParser;
import io.discovery.localstate.parser.ParseResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Determines which definitions of all files are in effect. This is a deterministic state machine:
 * its input is the content at each path, its output the definitions in effect and the reports to
 * log.
 *
 * <p>A file that cannot be read or parsed is quarantined, and its last good version stays in
 * effect. If there is no such version, and only checks of services are invalid, these checks are
 * critical and the other definitions are in effect. If two definitions have the same id, the
 * earlier one keeps it. So that this outlasts a restart, the caller stores {@link #lastGood} and
 * passes it in first; of files that are new at the same time, the first path wins. A problem is
 * reported once it has lasted for {@link #SETTLE_BAD}, because a file may be invalid for a moment
 * while it is written or moved.
 *
 * <p>During a Puppet run, definitions that were removed from files stay in effect until the run
 * ends: see {@link Removals}.
 *
 * <p>Used by one thread.
 */
public final class DefinitionSet {
  /**
   * How long a problem must last before it is reported: much longer than a normal write or rename.
   */
  public static final Duration SETTLE_BAD = Duration.ofMillis(300);

  /**
   * The same for a file that the agent has no permission to read. Puppet creates a file first and
   * sets its group afterwards, for which it may query a directory service.
   */
  public static final Duration SETTLE_UNREADABLE = Duration.ofSeconds(2);

  /**
   * The settings of the set.
   *
   * @param settleRemoved how long a removed definition stays in effect in case it reappears in
   *     another file; zero to remove it at once
   * @param configKeys keys of the agent's configuration, which the same files may contain
   */
  public record Settings(Duration settleRemoved, Set<String> configKeys) {
    public Settings {
      configKeys = Set.copyOf(configKeys);
    }
  }

  /** An input of {@link #step}. */
  public sealed interface Input {
    /** The current content of these paths; all other paths are unchanged. */
    record Seen(SortedMap<String, PathState> byPath) implements Input {}

    /**
     * Whether a Puppet run is in progress. The caller passes this before {@link Seen}, and as long
     * as {@link Output#watchRun} requests it.
     */
    record PuppetRun(boolean live) implements Input {}

    /** All files have been read: problems are reported without waiting. */
    record ScanComplete() implements Input {}

    /** Only time has passed. */
    record TimePassed() implements Input {}
  }

  /** The content of a path. */
  public sealed interface PathState {
    /**
     * A file with these bytes; the array must not be modified.
     *
     * @param trust what the file may make the agent do
     * @param otherProblems problems in the part of the file that is not a definition
     */
    record Contents(
        byte[] bytes, FileFormat format, DefinitionPermissions trust, List<Problem> otherProblems)
        implements PathState {
      /** A file in the format of its name, without other problems. */
      public Contents(byte[] bytes, DefinitionPermissions trust) {
        this(bytes, FileFormat.BY_NAME, trust, List.of());
      }

      /** A file with full permissions. */
      public Contents(byte[] bytes) {
        this(bytes, DefinitionPermissions.FULL);
      }

      /** The same file with these problems outside of its definitions. */
      public Contents otherProblems(List<Problem> problems) {
        return new Contents(bytes, format, trust, List.copyOf(problems));
      }
    }

    /** The path could not be read as a file. */
    record Unreadable(Problem problem) implements PathState {}

    /** The path does not exist. */
    record Gone() implements PathState {}
  }

  /** What stays in effect of a refused file. */
  public enum InEffect {
    NONE,
    /** Its last good version. */
    LAST_GOOD,
    /** Its newest version, in which the invalid checks are critical. */
    REST
  }

  /** A change to log once. */
  public sealed interface Report {
    String path();

    /**
     * The file, or a part of it, is refused.
     *
     * @param inEffect what stays in effect of this file
     */
    record Refused(String path, List<Problem> problems, InEffect inEffect) implements Report {}

    /** A file that was reported as refused is valid now, or removed. */
    record Repaired(String path) implements Report {}

    /**
     * The file no longer declares these ids; they stay in effect until the current Puppet run ends.
     */
    record Kept(String path, List<DeclaredId> ids) implements Report {}

    /** The file is accepted with notices. */
    record Noticed(String path, List<Problem> notices) implements Report {}
  }

  /**
   * The result of a step.
   *
   * @param inEffect all definitions in effect, by path
   * @param changed whether {@code inEffect} differs from the last output
   * @param reports for the log, in order
   * @param quarantined the problems of all files that were reported as refused and still are, by
   *     path
   * @param watchRun whether the caller must report about twice a second if the Puppet run is still
   *     in progress
   * @param wakeAt when to call again at the latest, on the clock of {@code now}; {@link
   *     Long#MAX_VALUE} for never
   */
  public record Output(
      SortedMap<String, Declaration> inEffect,
      boolean changed,
      List<Report> reports,
      SortedMap<String, List<Problem>> quarantined,
      boolean watchRun,
      long wakeAt) {}

  /** The state of one file when it was last read. */
  private static final class FileState {
    Declared good = Declared.NOTHING;

    /** The last accepted content, if it has definitions. */
    PathState.@Nullable Contents accepted;

    /** The last such content that was in effect as a whole. */
    PathState.@Nullable Contents lastGood;

    /**
     * Whether no version has been in effect as a whole, so that the valid part of a refused one is
     * used.
     */
    boolean partial = true;

    /** Why the newest version is refused; empty if it is accepted. */
    List<Problem> bad = List.of();

    /** Problems of the newest version outside of its definitions. */
    List<Problem> otherProblems = List.of();

    /** Whether the newest version could not be read. */
    boolean unreadable;

    List<Problem> notices = List.of();

    /**
     * All current problems, including ids that other files hold, and since when they are the same.
     */
    List<Problem> currentProblems = List.of();

    long problemsSince;

    /** The problems in the last report. */
    List<Problem> reported = List.of();

    /** Whether the path no longer exists; only lingering definitions or its last report remain. */
    boolean gone;
  }

  private final Collection<String> configKeys;
  private final Removals<IdClaim> removals;
  private final IdClaims claims;
  private final SortedMap<String, FileState> files = new TreeMap<>();
  private Placement placement;

  public DefinitionSet(Settings settings) {
    this.configKeys = settings.configKeys();
    this.removals = new Removals<>(settings.settleRemoved());
    this.claims = new IdClaims(removals);
    this.placement = new Placement(claims, _ -> Declared.NOTHING);
  }

  /**
   * Takes one input.
   *
   * @param now monotonic, nanoseconds
   */
  public Output step(long now, Input input) {
    switch (input) {
      case Input.Seen seen -> seen.byPath().forEach(this::observe);
      case Input.PuppetRun run -> removals.puppetRun(run.live());
      case Input.ScanComplete _, Input.TimePassed _ -> {}
    }
    List<IdClaim> kept = claims.resolve(now);
    SortedMap<String, Declaration> before = placement.inEffect();
    boolean changed = false;
    if (claims.takeChanged() || input instanceof Input.Seen) {
      placement = new Placement(claims, this::declaredIn);
      changed = !placement.inEffect().equals(before);
      files.forEach((path, file) -> {
        if (file.bad.isEmpty() && claims.isSatisfied(path)) {
          file.partial = false;
          file.lastGood = file.otherProblems.isEmpty() ? file.accepted : file.lastGood;
        }
      });
    }
    List<Report> reports = new ArrayList<>();
    kept.stream()
        .collect(groupingBy(it -> it.path, TreeMap::new, mapping(it -> it.id, toList())))
        .forEach((path, ids) -> reports.add(new Report.Kept(path, ids)));
    long wakeAt = reportProblems(now, input instanceof Input.ScanComplete, reports);
    return new Output(
        placement.inEffect(),
        changed,
        List.copyOf(reports),
        quarantined(),
        removals.awaitsRun(),
        Math.min(wakeAt, removals.wakeAt()));
  }

  /** Whether the content of a file is unknown, also before that is reported. */
  public boolean isIncomplete() {
    return files.entrySet().stream()
        .anyMatch(each ->
            each.getValue().partial
                && !each.getValue().bad.isEmpty()
                && !claims.holdsAny(each.getKey()));
  }

  /** The last good contents of all files with definitions, by path. */
  public SortedMap<String, PathState.Contents> lastGood() {
    SortedMap<String, PathState.Contents> found = new TreeMap<>();
    files.forEach((path, file) -> {
      if (file.lastGood != null) {
        found.put(path, file.lastGood);
      }
    });
    return found;
  }

  private void observe(String path, PathState pathState) {
    FileState file = files.computeIfAbsent(path, added -> new FileState());
    file.gone = pathState instanceof PathState.Gone;
    file.unreadable = pathState instanceof PathState.Unreadable;
    file.notices = List.of();
    file.otherProblems =
        pathState instanceof PathState.Contents contents ? contents.otherProblems() : List.of();
    switch (pathState) {
      case PathState.Gone gone -> {
        file.partial = true;
        file.bad = List.of();
        hold(path, file, Declared.NOTHING);
      }
      case PathState.Unreadable unreadable -> {
        file.bad = List.of(unreadable.problem());
        claims.withdraw(path);
      }
      case PathState.Contents contents -> {
        switch (DefinitionParser.file(
            path, contents.bytes(), contents.format(), configKeys, contents.trust())) {
          case ParseResult.Refused<Declared> refused -> {
            file.bad = refused.problems();
            claims.withdraw(path);
            if (file.partial) {
              refused.validPart().ifPresent(rest -> hold(path, file, rest));
            }
          }
          case ParseResult.Accepted<Declared> accepted -> {
            file.accepted =
                accepted.value().declaration().equals(Declaration.NONE) ? null : contents;
            file.bad = List.of();
            file.notices = accepted.notices();
            hold(path, file, accepted.value());
          }
        }
      }
    }
  }

  private void hold(String path, FileState file, Declared declared) {
    file.good = declared;
    claims.declare(path, declared.declaration());
  }

  /**
   * Collects the problems of each file and reports those that have lasted long enough. Returns when
   * to call again.
   */
  private long reportProblems(long now, boolean atOnce, List<Report> reports) {
    long wakeAt = Long.MAX_VALUE;
    var each = files.entrySet().iterator();
    while (each.hasNext()) {
      var entry = each.next();
      String path = entry.getKey();
      FileState file = entry.getValue();
      List<Problem> currentProblems = new ArrayList<>(file.bad);
      currentProblems.addAll(file.otherProblems);
      currentProblems.addAll(placement.problemsOf(path));
      if (!currentProblems.equals(file.currentProblems)) {
        file.currentProblems = List.copyOf(currentProblems);
        file.problemsSince = now;
      }
      wakeAt = Math.min(wakeAt, report(now, atOnce, path, file, reports));
      if (file.gone) {
        each.remove();
      }
    }
    return wakeAt;
  }

  private long report(long now, boolean atOnce, String path, FileState file, List<Report> reports) {
    if (!file.notices.isEmpty()) {
      reports.add(new Report.Noticed(path, file.notices));
      file.notices = List.of();
    }
    if (file.currentProblems.equals(file.reported)) {
      return Long.MAX_VALUE;
    }
    if (file.currentProblems.isEmpty()) {
      file.reported = List.of();
      reports.add(new Report.Repaired(path));
      return Long.MAX_VALUE;
    }
    Duration settle = file.unreadable ? SETTLE_UNREADABLE : SETTLE_BAD;
    if (atOnce || now - file.problemsSince >= settle.toNanos()) {
      file.reported = file.currentProblems;
      InEffect kept = file.partial ? InEffect.REST : InEffect.LAST_GOOD;
      reports.add(
          new Report.Refused(
              path, file.currentProblems, claims.holdsAny(path) ? kept : InEffect.NONE));
      return Long.MAX_VALUE;
    }
    return file.problemsSince + settle.toNanos();
  }

  private Declared declaredIn(String path) {
    FileState file = files.get(path);
    return file == null ? Declared.NOTHING : file.good;
  }

  private SortedMap<String, List<Problem>> quarantined() {
    SortedMap<String, List<Problem>> quarantined = new TreeMap<>();
    files.forEach((path, file) -> {
      if (!file.reported.isEmpty()) {
        quarantined.put(path, file.reported);
      }
    });
    return Collections.unmodifiableSortedMap(quarantined);
  }
}
