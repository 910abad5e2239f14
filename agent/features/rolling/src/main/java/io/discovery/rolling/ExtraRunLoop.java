package io.discovery.rolling;

import io.discovery.api.json.Json;
import io.discovery.api.parts.OwnApi;
import io.discovery.os.FileFailure;
import io.discovery.os.PrivateFile;
import io.discovery.rolling.core.ExtraRuns;
import io.discovery.rolling.core.RunPermits;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.WarnOnChange;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@link ExtraRuns}: asks the leader for a permit, and then the helper for a run. It has a
 * loop of its own, so that no turn waits for either.
 */
final class ExtraRunLoop {
  private static final System.Logger LOG = System.getLogger("io.discovery.rolling");
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final Duration WHILE_BUSY = Duration.ofSeconds(10);
  private static final Duration WITHOUT_LEADER = Duration.ofSeconds(30);
  private static final Duration WITHOUT_DAEMON = Duration.ofMinutes(2);

  private final String node;
  private final TurnLoop turns;
  private final PuppetDaemon daemon;
  private final Path file;
  private final Scheduler scheduler;
  private final Loop loop;

  private @Nullable ExtraRuns core;
  private List<ExtraRuns.Count> stored = List.of();
  private final WarnOnChange progress = new WarnOnChange(LOG);

  /** The content of the file, which exists only while an open turn has had an extra run. */
  record Content(List<ExtraRuns.Count> counts) {}

  ExtraRunLoop(String node, TurnLoop turns, Path socket, Path data, Scheduler scheduler) {
    this.node = node;
    this.turns = turns;
    this.scheduler = scheduler;
    daemon = new PuppetDaemon(socket, scheduler);
    file = data.resolve("extra-runs.json");
    loop = scheduler.loop("extra-runs", this::step);
  }

  /** Called after a step of the turns. Any thread. */
  void wake() {
    loop.wake();
  }

  private Duration step() {
    ExtraRuns runs = core == null ? open() : core;
    core = runs;
    runs.observe(turns.current(), scheduler.nanos());
    ExtraRuns.Request request = runs.due(scheduler.nanos());
    if (request != null) {
      try {
        attempt(runs, request);
      } catch (IOException e) {
        suspend(runs, WITHOUT_LEADER, "the leader gives no permit: " + e.getMessage());
      }
    }
    store(runs.counts());
    return scheduler.until(runs.nextStep());
  }

  private void attempt(ExtraRuns runs, ExtraRuns.Request request) throws IOException {
    if (!daemon.hasHelper()) {
      suspend(runs, WITHOUT_DAEMON, daemon.socket() + " does not exist");
      return;
    }
    String target = RunPermitEndpoints.target(node, request.order().id(), request.early());
    RunPermits.Answer permit = Json.read(ask("PUT", target), RunPermits.Answer.class);
    if (!permit.granted()) {
      // Machines that were held together must not ask together.
      long millis = (long) (permit.retryMillis() * scheduler.random().nextDouble(0.5, 1.5));
      runs.refused(request, scheduler.nanos() + TimeUnit.MILLISECONDS.toNanos(millis));
      return;
    }
    String answer = daemon.run();
    if (answer.equals(PuppetDaemon.STARTED)) {
      runs.started(request, scheduler.nanos());
      log(
          "extra Puppet run %d of at most %d started for %s"
              .formatted(request.number(), ExtraRuns.MAX_RUNS, request.order().what()));
      progress.clear();
    } else {
      boolean busy = answer.equals(PuppetDaemon.BUSY);
      suspend(runs, busy ? WHILE_BUSY : WITHOUT_DAEMON, busy ? "a run is in progress" : answer);
      var _ = ask("DELETE", RunPermitEndpoints.target(node));
    }
  }

  private byte[] ask(String method, String target) throws IOException {
    OwnApi api = Objects.requireNonNull(turns.api(), "turns take steps once the API answers");
    try {
      OwnApi.Answer answer = api.send(method, target, TIMEOUT).join();
      if (answer.status() != 200) {
        throw new IOException(answer.text().strip());
      }
      return answer.body();
    } catch (CompletionException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private void suspend(ExtraRuns runs, Duration pause, String why) {
    runs.suspend(scheduler.nanos() + pause.toNanos());
    log("extra Puppet run not started why=" + why);
  }

  private void log(String line) {
    progress.log(Level.INFO, line);
  }

  private ExtraRuns open() {
    try {
      if (Files.exists(file)) {
        stored = Json.read(Files.readAllBytes(file), Content.class).counts();
      }
    } catch (IOException | IllegalArgumentException e) {
      LOG.log(Level.WARNING, "cannot read " + file + ", so extra Puppet runs count from 0: " + e);
    }
    return new ExtraRuns(stored, scheduler.nanos());
  }

  private void store(List<ExtraRuns.Count> counts) {
    if (counts.equals(stored)) {
      return;
    }
    stored = counts;
    try {
      if (counts.isEmpty()) {
        Files.deleteIfExists(file);
      } else {
        PrivateFile.replace(file, Json.write(new Content(counts)));
      }
    } catch (IOException e) {
      LOG.log(Level.WARNING, "cannot store the count of extra Puppet runs: " + FileFailure.why(e));
    }
  }

  /** Waits for a step that is writing the file. */
  void close() {
    loop.close();
    boolean _ = loop.awaitEnd(Duration.ofSeconds(1));
  }
}
