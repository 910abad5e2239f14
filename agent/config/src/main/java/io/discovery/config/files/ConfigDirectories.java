package io.discovery.config.files;

import io.discovery.config.ConfigFile;
import io.discovery.config.keys.AccessKeys;
import io.discovery.config.keys.PolicyFiles;
import io.discovery.config.schema.ConfigSchema;
import io.discovery.config.schema.FollowedFiles;
import io.discovery.config.schema.FollowedKey;
import io.discovery.config.schema.FollowedValues;
import io.discovery.document.FileFormat;
import io.discovery.document.Problem;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.DefinitionPermissions;
import io.discovery.localstate.files.DefinitionSet;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.nio.file.WatchKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Watches the configuration directories, and passes the definitions and the followed keys to its
 * listener, at the start and after every change. All methods may be called from any thread and
 * return at once.
 */
public final class ConfigDirectories implements AutoCloseable {
  private static final Logger LOG = System.getLogger("io.discovery.files");

  /** Wait for further events after one, so that a rename or a burst of writes is one change. */
  private static final Duration DEBOUNCE = Duration.ofMillis(2);

  /** Longest wait for the end of a burst. */
  private static final Duration MAX_DEBOUNCE = Duration.ofMillis(5);

  /** Interval between two scans of all attributes, which find changes without an event. */
  private static final Duration RESCAN = Duration.ofSeconds(10);

  /** Interval between two scans while a directory is missing or cannot be watched. */
  private static final Duration RESCAN_MISSING = Duration.ofSeconds(1);

  /** Interval at which the end of a Puppet run is checked while it keeps removed definitions. */
  private static final Duration RUN_CHECK_INTERVAL = Duration.ofMillis(500);

  /** One of this many scans reads all contents: one every ten minutes. */
  private static final int RESCANS_PER_REREAD = 60;

  /** How long {@link #close} waits for a scan, which a network file system can block. */
  private static final Duration STOP_TIMEOUT = Duration.ofMillis(800);

  /**
   * The state of all definition files.
   *
   * @param inEffect what each file declares, as far as it is in effect
   * @param quarantined the problems of each file that is refused, in part or as a whole
   * @param followed the values of the followed keys
   * @param lastGood the last good versions of the files with services or checks
   */
  public record Definitions(
      SortedMap<String, Declaration> inEffect,
      SortedMap<String, List<Problem>> quarantined,
      FollowedValues followed,
      List<ConfigFile> lastGood,
      boolean incomplete) {
    /** The policies that the files declare. */
    public PolicyFiles.Declared policies() {
      return get(AccessKeys.POLICIES);
    }

    /** The value of a followed key. */
    public <V> V get(FollowedKey<V> key) {
      return followed.get(key);
    }
  }

  /** Receives changes. */
  @FunctionalInterface
  public interface Listener {
    /** Called on the files thread, first with the state at the start; must not block. */
    void changed(Definitions definitions);
  }

  private final Loop loop = Scheduler.SYSTEM.loop("files", this::run);
  private final Queue<WatchKey> signalled = new ConcurrentLinkedQueue<>();
  private final Queue<CompletableFuture<SortedMap<String, List<Problem>>>> requestedScans =
      new ConcurrentLinkedQueue<>();
  private final List<WatchedPath> roots;
  private final BooleanSupplier puppetRuns;
  private final Listener listener;
  private final DefinitionSet set;
  private final FollowedFiles followed;
  private final FileStates states;
  private final UnreadFiles unread = new UnreadFiles();

  private volatile Definitions latest;

  // The fields below are used by the files thread only.
  private @Nullable InotifyWatches watches;
  private boolean opened;

  /** The events of the current burst; null if there is none. */
  private InotifyWatches.@Nullable Events burst;

  private long burstBegan;
  private long burstEnds;

  private SortedMap<String, List<Problem>> quarantined = Collections.emptySortedMap();
  private boolean notified;
  private long setWakesAt = Long.MAX_VALUE;
  private boolean watchRun;

  /** The first scan is due at once. */
  private long rescanAt = System.nanoTime();

  private int rescans;

  private ConfigDirectories(
      List<WatchedPath> roots,
      FileFormat format,
      ConfigSchema schema,
      Duration settleRemoved,
      BooleanSupplier puppetRuns,
      Listener listener) {
    this.roots = roots;
    this.puppetRuns = puppetRuns;
    this.listener = listener;
    this.set =
        new DefinitionSet(new DefinitionSet.Settings(settleRemoved, Set.copyOf(schema.names())));
    this.followed = new FollowedFiles(schema, WatchedPath.order(roots));
    this.states = new FileStates(roots, schema, format);
    this.latest =
        new Definitions(
            Collections.emptySortedMap(), quarantined, followed.inEffect(), List.of(), false);
  }

  /**
   * Starts the files thread.
   *
   * @param paths directories, and single files; they need not exist yet
   * @param lastGood earlier contents of files; what they declared stays in effect as far as the
   *     present contents are refused
   * @param schema keys of the agent's configuration, which the same files may contain
   * @param settleRemoved how long a removed definition stays in effect in case it returns
   * @param puppetRuns whether a run of the Puppet agent is in progress; definitions that it removes
   *     stay in effect until its end; called on the files thread
   */
  public static ConfigDirectories start(
      Collection<Path> paths,
      FileFormat format,
      Collection<ConfigFile> lastGood,
      ConfigSchema schema,
      Duration settleRemoved,
      BooleanSupplier puppetRuns,
      Listener listener) {
    List<WatchedPath> roots =
        paths.stream().map(each -> WatchedPath.of(each, format)).distinct().toList();
    ConfigDirectories directories =
        new ConfigDirectories(roots, format, schema, settleRemoved, puppetRuns, listener);
    directories.adopt(lastGood);
    var _ = directories.loop.ended().thenRun(directories::ended);
    directories.loop.wake();
    return directories;
  }

  /**
   * Adopts earlier contents before the first scan, which finds how the files have changed. The
   * policies of an adopted file never take effect: the cluster has newer ones.
   */
  private void adopt(Collection<ConfigFile> lastGood) {
    SortedMap<String, DefinitionSet.PathState> files = new TreeMap<>();
    for (ConfigFile file : lastGood) {
      Path path = file.path().toAbsolutePath().normalize();
      files.put(path.toString(), states.adopt(path, file.content(), file.trusted()));
    }
    if (!files.isEmpty()) {
      var _ = take(new DefinitionSet.Input.Seen(followed.observe(System.nanoTime(), files)));
      files.keySet().forEach(path -> followed.forget(AccessKeys.POLICIES, path));
    }
  }

  /**
   * Reads all files now. Completes on the files thread, after the listener was called, with the
   * quarantined files by path. Fails with {@link RejectedExecutionException} after the end.
   */
  public CompletionStage<SortedMap<String, List<Problem>>> rescan() {
    CompletableFuture<SortedMap<String, List<Problem>>> done = new CompletableFuture<>();
    requestedScans.add(done);
    loop.wake();
    if (loop.ended().isDone()) {
      reject(done);
    }
    return done;
  }

  /** What the listener received last; empty before its first call. */
  public Definitions definitions() {
    return latest;
  }

  /** Stops watching; waits for a running scan. Definitions that were passed on stay in effect. */
  @Override
  public void close() {
    loop.close();
    var _ = loop.awaitEnd(STOP_TIMEOUT);
  }

  private void ended() {
    if (watches != null) {
      watches.close();
    }
    requestedScans.forEach(ConfigDirectories::reject);
  }

  private static void reject(CompletableFuture<?> scan) {
    scan.completeExceptionally(new RejectedExecutionException("the agent is stopping"));
  }

  private void signal(WatchKey key) {
    signalled.add(key);
    loop.wake();
  }

  private Duration run() {
    if (!opened) {
      opened = true;
      watches = InotifyWatches.open(roots, this::signal);
    }
    collectEvents();
    if (burst != null && System.nanoTime() - burstEnds < 0) {
      return until(burstEnds);
    }
    InotifyWatches.Events events = burst;
    if (events != null) {
      burst = null;
      readChanges(events);
    }
    for (var done = requestedScans.poll(); done != null; done = requestedScans.poll()) {
      try {
        scan(FileStates.Depth.CONTENT, Set.of(), new DefinitionSet.Input.ScanComplete());
        done.complete(quarantined);
      } finally {
        // Has no effect unless the scan failed.
        reject(done);
      }
    }
    timePassed();
    return until(Math.min(setWakesAt, rescanAt));
  }

  private static Duration until(long time) {
    return Duration.ofNanos(Math.max(0, time - System.nanoTime()));
  }

  private void collectEvents() {
    // Keys that arrive meanwhile wake the loop again, so that a busy directory cannot hold it here.
    for (int left = signalled.size(); left > 0 && watches != null; left--) {
      long now = System.nanoTime();
      if (burst == null) {
        burst = new InotifyWatches.Events();
        burstBegan = now;
      }
      burstEnds = Math.min(now + DEBOUNCE.toNanos(), burstBegan + MAX_DEBOUNCE.toNanos());
      watches.process(signalled.remove(), burst);
    }
  }

  private void readChanges(InotifyWatches.Events events) {
    if (events.everything || (events.others && states.anyLink())) {
      scan(FileStates.Depth.STAT, events.touched, new DefinitionSet.Input.TimePassed());
    } else {
      readFiles(events.touched);
    }
  }

  private void timePassed() {
    if (System.nanoTime() - rescanAt >= 0) {
      rescans++;
      boolean reread = rescans % RESCANS_PER_REREAD == 0;
      scan(
          reread ? FileStates.Depth.CONTENT : FileStates.Depth.STAT,
          Set.of(),
          new DefinitionSet.Input.TimePassed());
    } else if (System.nanoTime() >= setWakesAt) {
      step(new DefinitionSet.Input.TimePassed());
    }
  }

  private void readFiles(Set<Path> touched) {
    if (touched.isEmpty()) {
      return;
    }
    SortedMap<String, DefinitionSet.PathState> changes = states.readFiles(touched);
    if (changes.containsValue(new DefinitionSet.PathState.Gone())) {
      // The file may have been renamed: find its new name too, or the id would be removed and
      // added.
      changes.putAll(states.scan(System.nanoTime(), FileStates.Depth.STAT, Set.of()));
    }
    if (!changes.isEmpty()) {
      step(new DefinitionSet.Input.Seen(changes));
    }
  }

  /** Scans everything, reads the given paths, then passes the last input to the definition set. */
  private void scan(FileStates.Depth depth, Set<Path> closely, DefinitionSet.Input last) {
    boolean watchedAll = watches != null && watches.refresh();
    SortedMap<String, DefinitionSet.PathState> changes =
        states.scan(System.nanoTime(), depth, closely);
    if (!changes.isEmpty()) {
      step(new DefinitionSet.Input.Seen(changes));
    }
    step(last);
    unread.log(roots);
    boolean soon = states.anyMissing() || !watchedAll;
    rescanAt = System.nanoTime() + (soon ? RESCAN_MISSING : RESCAN).toNanos();
  }

  private void step(DefinitionSet.Input input) {
    boolean changed = false;
    if (watchRun || input instanceof DefinitionSet.Input.Seen) {
      boolean live = puppetRuns.getAsBoolean();
      followed.puppetRun(System.nanoTime(), live);
      changed = take(new DefinitionSet.Input.PuppetRun(live)).changed();
    }
    DefinitionSet.Output output =
        take(input instanceof DefinitionSet.Input.Seen seen ? observe(seen) : input);
    FollowedValues values = followed.inEffect();
    changed |= output.changed() || !output.quarantined().equals(quarantined) || !notified;
    PolicyFiles.Declared policies =
        values.get(AccessKeys.POLICIES).without(states.missingDirectories());
    values = values.with(AccessKeys.POLICIES, policies);
    changed |= !values.equals(latest.followed()) || set.isIncomplete() != latest.incomplete();

    quarantined = output.quarantined();
    if (!changed) {
      return;
    }
    DefinitionChanges.between(notified ? latest.inEffect() : null, output.inEffect())
        .forEach(DefinitionLog::log);
    notified = true;
    latest =
        new Definitions(output.inEffect(), quarantined, values, lastGood(), set.isIncomplete());
    try {
      listener.changed(latest);
    } catch (RuntimeException e) {
      LOG.log(
          Level.ERROR,
          "cannot apply the definition files because of an internal error; report this bug",
          e);
    }
  }

  /** Passes changes to the followed keys; returns them with the problems of these. */
  private DefinitionSet.Input observe(DefinitionSet.Input.Seen seen) {
    var evaluated = followed.observe(System.nanoTime(), seen.byPath());
    for (String path : seen.byPath().keySet()) {
      DefinitionLog.logRetained(path, followed);
    }
    return new DefinitionSet.Input.Seen(evaluated);
  }

  private List<ConfigFile> lastGood() {
    List<ConfigFile> files = new ArrayList<>();
    set.lastGood()
        .forEach((path, good) ->
            files.add(
                new ConfigFile(
                    Path.of(path),
                    false,
                    good.trust().equals(DefinitionPermissions.FULL),
                    good.bytes())));
    return files;
  }

  private DefinitionSet.Output take(DefinitionSet.Input input) {
    long now = System.nanoTime();
    DefinitionSet.Output output = set.step(now, input);
    watchRun = output.watchRun() || followed.keepsForRun();
    setWakesAt =
        watchRun ? Math.min(output.wakeAt(), now + RUN_CHECK_INTERVAL.toNanos()) : output.wakeAt();
    output.reports().forEach(report -> DefinitionLog.log(report, followed));
    return output;
  }
}
