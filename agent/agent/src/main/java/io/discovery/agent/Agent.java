package io.discovery.agent;

import io.discovery.agent.fallback.ConfigFallback;
import io.discovery.api.parts.Feature;
import io.discovery.config.AgentConfig;
import io.discovery.config.AgentOptions;
import io.discovery.config.ConfigReader;
import io.discovery.config.LastGoodConfiguration;
import io.discovery.config.keys.MemberKeys;
import io.discovery.config.keys.NodeKeys;
import io.discovery.config.schema.ConfigException;
import io.discovery.config.schema.ConfigSchema;
import io.discovery.os.FileFailure;
import io.discovery.os.SelfExec;
import io.discovery.os.Signals;
import io.discovery.runtime.Threads;
import io.discovery.telemetry.log.Logging;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The process of an agent: configuration, signals and exit status. {@link AgentStartup#start}
 * starts its parts.
 */
public final class Agent {
  private static final System.Logger LOG = System.getLogger("io.discovery.agent");

  /** Signal of the service manager before it restarts the agent. */
  private static final String RESTART = "USR1";

  private final List<Feature> features;
  private final ConfigSchema schema;
  private final AgentOptions options;

  Agent(List<Feature> features, AgentOptions options) {
    this.features = features;
    this.options = options;
    schema = Features.schema(features);
  }

  /**
   * Runs the agent until it stops. The process must have called {@link Logging#outliveShutdown}.
   *
   * @param err gets the reason if the agent cannot start
   * @return exit status if the agent could not start or stopped by itself; SIGINT and SIGTERM end
   *     the process during this call
   */
  public static int run(AgentOptions options, PrintWriter err) {
    RecordWarmUp.start();
    return new Agent(Features.ALL, options).run(err);
  }

  int run(PrintWriter err) {
    long since = System.currentTimeMillis();
    AgentConfig config;
    try {
      config = read();
    } catch (ConfigException e) {
      err.println(e.getMessage());
      return ProcessExit.FAILED;
    }
    Logging.toStandardError(config.get(NodeKeys.LOG_LEVEL), config.get(NodeKeys.LOG_JSON));
    Attempt attempt = attempt(config, since);
    // Null after the shutdown has begun.
    AtomicReference<@Nullable Attempt> current = new AtomicReference<>(attempt);
    Threads.atExit(() -> end(current.getAndSet(null)));
    // A reload during the start takes place after it; by default, SIGHUP ends the process.
    CompletableFuture<AgentControl> started = new CompletableFuture<>();
    Signals.handle(
        "HUP",
        () -> {
          var _ = started.thenCompose(control -> control.reload(/* restarting= */ false));
        });
    while (true) {
      try {
        attempt.start(started);
        return attempt.exit().await();
      } catch (IOException | RuntimeException e) {
        LOG.log(System.Logger.Level.DEBUG, "start failed", e);
        String why =
            "The agent cannot start: " + FileFailure.why(e, attempt.config().dataDirectory());
        Attempt next = current.get() == null ? null : lastGoodAttempt(attempt.config(), why, since);
        if (next == null) {
          ConfigFallback.forgetRefusal(attempt.config(), since);
          err.println(why);
          return ProcessExit.FAILED;
        }
        attempt.startup().close();
        if (!current.compareAndSet(attempt, next)) {
          return ProcessExit.FAILED;
        }
        attempt = next;
        Logging.change(attempt.config().get(NodeKeys.LOG_LEVEL));
      }
    }
  }

  private Attempt attempt(AgentConfig config, long since) {
    ConfigFallback fallback =
        new ConfigFallback(
            config, LastGoodConfiguration.before(schema, options, config).orElse(null), since);
    ProcessExit exit = new ProcessExit(fallback::stopped);
    ConfigReload reloading =
        new ConfigReload(() -> ConfigReader.read(schema, options), config, fallback);
    return new Attempt(
        config,
        new AgentStartup(config, new Features(features, schema), reloading, fallback, exit),
        exit);
  }

  /** One attempt to start the agent, with one configuration. */
  private record Attempt(AgentConfig config, AgentStartup startup, ProcessExit exit) {
    /** Starts the agent; whoever learns that it is ready may send a signal at once. */
    void start(CompletableFuture<AgentControl> started) throws IOException {
      startup.start(control -> {
        handleStopSignals(config, control);
        started.complete(control);
      });
    }
  }

  /**
   * Reads the configuration. If it is invalid, a service manager has already stopped the previous
   * agent, so the last good configuration is used. So it is for a change that has failed its trial.
   */
  private AgentConfig read() throws ConfigException {
    try {
      AgentConfig current = ConfigReader.read(schema, options);
      return ConfigFallback.earlierRefusal(current)
          .flatMap(why -> LastGoodConfiguration.read(schema, options, why))
          .orElse(current);
    } catch (ConfigException e) {
      return LastGoodConfiguration.read(schema, options, String.valueOf(e.getMessage()))
          .orElseThrow(() -> e);
    }
  }

  /**
   * Returns an attempt with the last good configuration after the current one has failed; null if
   * there is none or it is the same.
   */
  private @Nullable Attempt lastGoodAttempt(AgentConfig failed, String why, long since) {
    return failed.refused().isEmpty()
        ? LastGoodConfiguration.read(schema, options, why)
            .filter(last -> !failed.changedSince(last).isEmpty())
            .map(last -> attempt(last, since))
            .orElse(null)
        : null;
  }

  private static void end(@Nullable Attempt last) {
    if (last == null) {
      return;
    }
    last.startup().close();
    Logging.flush();
    if (last.exit().isRestart()) {
      SelfExec.begin();
    }
  }

  private static void handleStopSignals(AgentConfig config, AgentControl agent) {
    // A server stays if the others need it for a quorum; a client agent always leaves.
    Runnable leave = () -> agent.leaveBySignal(!config.server());
    Signals.handle(RESTART, agent::restartBySignal);
    if (config.get(MemberKeys.LEAVE_ON_TERMINATE)) {
      Signals.handle("TERM", leave);
    }
    if (!config.get(MemberKeys.SKIP_LEAVE_ON_INTERRUPT)) {
      Signals.handle("INT", leave);
    }
  }
}
