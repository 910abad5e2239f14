package io.discovery.simulator.site;

import io.discovery.command.ApiException;
import io.discovery.document.Durations;
import io.discovery.rolling.RollingCommand;
import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/**
 * A model of Puppet and its guard on one machine. It manages the agent and the instances, and takes
 * its turns with the real command {@code discovery rolling change}.
 */
final class Puppet {
  private static final Duration INTERVAL = Duration.ofMinutes(30);

  /** What a commit does to the service web. */
  enum Effect {
    NONE,
    /** It dies a moment after each start. */
    DIES,
    /** Its check passes, but other machines cannot connect. */
    CLOSES_PORT
  }

  /** A version of the code. */
  record Commit(String id, Effect effect) {
    static final Commit FIRST = new Commit("c0", Effect.NONE);
  }

  /** The kinds of runs. One with {@code --tags} changes the files, but refreshes nothing. */
  enum Mode {
    WHOLE,
    NOOP,
    TAGS
  }

  /** Null on a new machine. */
  @Nullable Commit applied;

  /** Whether DNS has had the instance since its installation, so that it may have clients. */
  boolean announced;

  boolean disabled;

  /** Whether a run holds Puppet's lock, and has not yet applied its whole catalog. */
  boolean applies;

  /** The guard's state: a change waits for a turn; a turn has not been proved. */
  boolean held;

  boolean unproved;

  /** The scripts that wait for a turn, or are in one. */
  private int scripts;

  private long scriptEndedAt;
  private boolean scriptFailed;

  /** Whether the service restarts in a turn. */
  boolean restarts;

  private final Host host;
  private final Site site;
  private Commit compiled = Commit.FIRST;
  private boolean refreshDue;
  private boolean changed;
  private boolean withoutSlot;
  private @Nullable HostProcess run;

  Puppet(Host host) {
    this.host = host;
    site = host.site;
  }

  void startDaemon() {
    HostProcess daemon = new HostProcess(site, host);
    daemon.step(() -> {
      while (true) {
        var _ = start(Mode.WHOLE);
        daemon.pause(INTERVAL.toNanos(), INTERVAL.toNanos());
      }
    });
  }

  /** Answers as the root helper {@code run-puppet} does. */
  String signal() {
    return disabled ? "Puppet is disabled" : start(Mode.WHOLE) ? "started" : "busy";
  }

  /** Whether a run or a script is in progress. */
  boolean isBusy() {
    return run != null || scripts > 0;
  }

  /** Also a run whose commit was replaced while it waited, or whose end a new instance awaits. */
  boolean restartsWithoutCommit() {
    // The end of a drain takes a moment to reach all agents.
    return scripts > 0
        || site.world.now() - scriptEndedAt < Site.SECOND
        || (run != null && (refreshDue || !announced || !compiled.equals(site.head)));
  }

  /** Returns whether a run has begun. */
  boolean start(Mode mode) {
    if (run != null || disabled || host.has(Host.Fault.POWERED_OFF)) {
      return false;
    }
    HostProcess process = new HostProcess(site, host);
    run = process;
    var _ =
        process.ended.thenRun(() -> {
          run = null;
          applies = false;
        });
    process.step(() -> {
      run(process, mode);
      process.end();
    });
    return true;
  }

  private void run(HostProcess process, Mode mode) {
    if (!site.hasPuppetServer) {
      return;
    }
    long began = site.world.now();
    Commit catalog = site.head;
    compiled = catalog;
    process.log(() -> "PUPPET " + mode + " " + catalog);
    process.pause(2 * Site.SECOND, 8 * Site.SECOND);
    applies = true;
    changed = false;
    withoutSlot = false;
    process.pause(0, 2 * Site.SECOND);
    if (applied == null) {
      install(catalog);
    } else if (mode != Mode.NOOP) {
      host.startAgent();

      guard(catalog, mode, (site.world.now() - began) / Site.MILLI);
    }
    process.log(() -> "PUPPET ends held=" + held + " unproved=" + unproved);
    if (mode == Mode.WHOLE) {
      startServices();
      site.promises.files(host.name, Objects.requireNonNull(applied).id());
      site.promises.puppetRun(host.name, changed);
    }
    host.write(
        Host.PUPPET + "/last_run_summary.yaml",
        """
        {version: {config: %s}, time: {last_run: %d}, resources: {total: 9, changed: %d},
         events: {noop: %d}, report: {noop: %s}, discovery: {held: %d}}
        """
            .formatted(
                catalog.id(),
                process.wallMillis() / 1000,
                changed ? 1 : 0,
                catalog.equals(applied) ? 0 : 1,
                mode == Mode.NOOP,
                held ? 1 : 0));
  }

  private void install(Commit catalog) {
    host.write(Host.CONFIG + "/agent.json", site.configuration(host));
    host.startAgent();
    for (ServiceInstance each : host.instances) {
      host.write(
          "%s/%s.json".formatted(Host.CONFIG, each.service),
          """
          {'service': {'name': '%s', 'port': 80, 'announce': 'after_run', 'max_unavailable': %d,
            'checks': [{'tcp': 'localhost:80', 'interval': '10s'}]}}
          """
              .formatted(each.service, site.maxUnavailable));
    }
    write(catalog);
    startServices();
  }

  private void write(Commit catalog) {
    changed |= !catalog.equals(applied);
    applied = catalog;
    site.observer.recordFacts();
    site.promises.files(host.name, catalog.id());
  }

  /** Starts those that are stopped, with the files that they have. That needs no turn. */
  void startServices() {
    for (ServiceInstance each : host.instances) {
      if (applied != null && !each.runs) {
        each.start(each.equals(host.web()) ? applied : Commit.FIRST);
        site.observer.recordFacts();
      }
    }
  }

  private void guard(Commit catalog, Mode mode, long ageMillis) {
    boolean changes = !catalog.equals(applied) || refreshDue;
    String options = "change -service=web -run-age=%dms -catalog-age=%1$dms".formatted(ageMillis);
    if (!changes && !unproved) {
      held = held && command(options, "withdraw", () -> {}) != 0;
      return;
    }
    boolean fails = changes && mode == Mode.TAGS;
    String steps =
        """
        %s
        {"Outcome": "%s", "Result": {"Services": ["web"], "Resources": ["File[web]"], \
        "Digest": "%s", "Failure": "%s"}}
        """
            .formatted(
                changes ? "drain" : "change",
                fails ? "failed" : "succeeded",
                catalog.id(),
                fails ? "not refreshed" : "");
    boolean repairs = unproved || (!held && !host.web().responds());
    held |= changes;
    int status =
        command(
            options + (repairs ? " -without-leader" : ""),
            steps,
            () -> {
              held = false;
              site.observer.turnBegins(host, repairs);
              // As the manual says, nothing holds the repair of a failed turn, nor that of a
              // stopped service without a leader. And only a port that was open is found closed.
              // For the checker, these machines are like new ones.
              boolean unseen = catalog.effect() == Effect.CLOSES_PORT && !isPortTested();
              Effect before = Objects.requireNonNull(applied).effect();
              if (before == Effect.NONE
                  ? unseen || unproved || withoutSlot || followsFailedScript()
                  : unseen && before == Effect.DIES) {
                site.promises.files(host.name, "");
              }
              unproved = true;
              write(catalog);
              refreshDue = fails;
              if (changes && !fails) {
                restart();
              }
            });
    held = changes && !catalog.equals(applied);
    unproved &= status != 0;
  }

  /** The turn of a script stays failed until the instance has been healthy for a minute. */
  private boolean followsFailedScript() {
    return scriptFailed && site.observer.wasOut(host, 70 * Site.SECOND);
  }

  /** That needs another machine whose agent is back in the cluster. */
  private boolean isPortTested() {
    long booted = site.world.now() - 30 * Site.SECOND;
    return host.web().responds()
        && site.hosts.stream()
            .anyMatch(it -> !it.equals(host) && it.serves() && it.repairedAt < booted);
  }

  private void restart() {
    host.web().runs = false;
    restarts = true;
    site.observer.recordFacts();
    var _ = HostProcess.current().ended.thenRun(() -> restarts = false);
    HostProcess.current().pause(Site.SECOND / 10, 3 * Site.SECOND);
    restarts = false;
    host.web().runs = false;
    startServices();
  }

  /** An operator's script restarts the service or reboots the machine in a turn. */
  void script(@Nullable Runnable reboot) {
    HostProcess process = new HostProcess(site, host);
    scripts++;
    var _ =
        process.ended.thenRun(() -> {
          scripts--;
          scriptEndedAt = site.world.now();
        });
    process.step(() -> {
      int status =
          command(
              reboot == null ? "-service=web restart" : "-reboot",
              "",
              () -> {
                site.observer.turnBegins(host, unproved);
                Objects.requireNonNullElse(reboot, this::restart).run();
              });
      scriptFailed = status != 0;
      site.count(status == 0 ? "script" : "postponed");
      process.end();
    });
  }

  /**
   * Runs {@code discovery rolling} in the calling process, and returns its exit status.
   *
   * @param inTurn runs when the command says that the turn has come, or as its program
   */
  private int command(String arguments, String input, Runnable inTurn) {
    HostProcess process = HostProcess.current();

    process.input = new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8));
    process.child = inTurn;

    PrintWriter out =
        new PrintWriter(Writer.nullWriter()) {
          @Override
          public void println(String line) {
            process.log(() -> "rolling: " + line);
            withoutSlot |= line.startsWith("Going on without a slot");
            if (line.equals("discovery: the turn has come")) {
              inTurn.run();
            }
          }
        };
    site.observer.openCommands++;
    int status =
        new CommandLine(new RollingCommand())
            .registerConverter(Duration.class, text -> Durations.parse(text).orElseThrow())
            .setOut(out)
            .setErr(out)
            .setExecutionExceptionHandler((e, _, _) -> {
              if (!(e instanceof ApiException)) {
                throw site.fail(e);
              }
              out.println(e.getMessage());
              return 1;
            })
            .execute(arguments.split(" "));
    site.observer.openCommands--;
    return status;
  }
}
