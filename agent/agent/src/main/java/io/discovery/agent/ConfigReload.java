package io.discovery.agent;

import io.discovery.agent.fallback.ConfigFallback;
import io.discovery.api.parts.Lifecycle.Reloaded;
import io.discovery.backend.CommandFailure;
import io.discovery.config.AgentConfig;
import io.discovery.config.keys.NodeKeys;
import io.discovery.config.schema.ConfigException;
import io.discovery.runtime.Threads;
import io.discovery.telemetry.log.Logging;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Applies a changed configuration as far as a running agent can, and reports the changes that need
 * a restart. Definitions, watches, certificates and keys are followed all the time and need no
 * reload.
 */
final class ConfigReload {
  private static final System.Logger LOG = System.getLogger("io.discovery.agent");

  private final Source source;
  private final AgentConfig started;
  private final ConfigFallback fallback;
  private final Set<String> addedServers = new HashSet<>();

  /** Reads the configuration. */
  interface Source {
    /** Returns the configuration that is in the files now; blocks. */
    AgentConfig read() throws ConfigException;
  }

  /**
   * @param started configuration with which the agent was started
   */
  ConfigReload(Source source, AgentConfig started, ConfigFallback fallback) {
    this.fallback = fallback;
    this.source = source;
    this.started = started;
  }

  /**
   * Reads the configuration on a temporary thread.
   *
   * @param restarting whether the tokens wait for a restart, which can undo wrong ones
   */
  CompletionStage<Reloaded> reload(AgentBackend backend, boolean restarting) {
    return CompletableFuture.supplyAsync(
        () -> {
          Reloaded result = apply(backend, restarting);
          result.lines().forEach(each -> LOG.log(System.Logger.Level.WARNING, "reload: " + each));
          return result;
        },
        Threads.perTask("reload"));
  }

  /**
   * Completes if an agent could start with the configuration that is in the files now; otherwise
   * fails.
   */
  CompletionStage<?> validate() {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return source.read();
          } catch (ConfigException e) {
            throw new CommandFailure(
                CommandFailure.Kind.REFUSED,
                "the agent was not restarted, because it would fail to start: " + e.getMessage());
          }
        },
        Threads.perTask("reload"));
  }

  private synchronized Reloaded apply(AgentBackend backend, boolean restarting) {
    AgentConfig current;
    try {
      current = source.read();
    } catch (ConfigException e) {
      return Reloaded.refusing(
          e.reason()
              .lines()
              .map(each -> "the agent keeps its current configuration: " + each)
              .toList());
    }
    Logging.change(current.get(NodeKeys.LOG_LEVEL));
    List<String> messages = new ArrayList<>();
    if (!restarting) {
      backend.access().tokens().configure(current.access().acl().tokens());
    }
    SortedSet<String> pending =
        restarting
            ? current.changedSince(started)
            : current.values().pendingAfterReload(started.values());
    if (pending.isEmpty()) {
      fallback.reloaded(current);
    } else {
      messages.add(
          String.join(", ", pending)
              + ": the change takes effect after a restart (run \"discovery restart\"; on"
              + " a server, add -safe)");
    }
    List<String> failures = acceptNewServers(current, backend);
    if (started.server() && failures.isEmpty() && !addedServers.isEmpty()) {
      messages.add("the names added to server_certnames are in effect now, without a restart");
    }
    return new Reloaded(failures, messages);
  }

  /**
   * Without this, the last two of three servers could never admit a third under a new name: neither
   * may restart. No name is withdrawn, so a wrong list cannot split the cluster.
   *
   * @return the failure, if any
   */
  private List<String> acceptNewServers(AgentConfig current, AgentBackend backend) {
    addedServers.addAll(current.access().serverCertnames());
    addedServers.removeAll(started.access().serverCertnames());
    try {
      backend.acceptServers(addedServers);
      return List.of();
    } catch (IOException e) {
      return List.of("the new names in server_certnames are not in effect: " + e.getMessage());
    }
  }
}
