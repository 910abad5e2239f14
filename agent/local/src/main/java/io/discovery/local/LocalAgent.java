package io.discovery.local;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.localstate.LocalView;
import io.discovery.localstate.ServiceReport;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.ServiceDefinition;
import io.discovery.localstate.intervention.Intervention;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The services and checks of this node, for HTTP handlers. All methods may be called from any
 * thread and return at once; stages complete on an unspecified thread.
 */
public interface LocalAgent {
  /** The current state. */
  default LocalView view() {
    return views().now();
  }

  /** The current state, and a way to wait for changes. */
  LocalViews views();

  /** What this agent knows about the services of that name. */
  CompletionStage<ServiceReport> serviceReport(String serviceName);

  /** The latest results of a check, the newest first; empty before its first run. */
  List<Finding> history(String checkId);

  /** Like {@link #history}, followed by earlier results that have changed the check's status. */
  default List<Finding> historyWithChanges(String checkId) {
    return history(checkId);
  }

  /**
   * One result of a check.
   *
   * @param at milliseconds since the epoch
   * @param output its beginning
   * @param flapping whether the check was flapping at that time
   */
  record Finding(long at, CheckStatus status, String output, boolean flapping) {}

  /**
   * Registers a service. The registration is durable before the stage completes, and remains over
   * restarts until the service is deregistered. Like all methods that change stored data, this one
   * fails with {@link NotPersisted} if the disk fails.
   *
   * @param replaceChecks whether checks of the service that are not in the definition are removed
   */
  CompletionStage<Void> register(ServiceDefinition service, boolean replaceChecks);

  /** Registers a check; fails with {@link Refusal} if its service is unknown. */
  CompletionStage<Void> register(CheckDefinition check);

  /** Removes a service, however it was declared; fails with {@link Refusal} if it is unknown. */
  CompletionStage<Void> deregisterService(String id);

  /** Removes a check; fails with {@link Refusal} if it is unknown. */
  CompletionStage<Void> deregisterCheck(String id);

  /** Reports a TTL check's status; fails with {@link Refusal} if it is unknown or no TTL check. */
  CompletionStage<Void> report(String checkId, CheckStatus status, String output);

  /**
   * Runs the checks of a service now; completes when they have been started.
   *
   * @param discard whether runs in progress are cancelled, so that no older result follows
   */
  CompletionStage<Void> runChecks(String serviceId, boolean discard);

  /**
   * Puts an operator's intervention in effect, in place of an earlier one with the same key. It is
   * durable before the stage completes. Fails with {@link Refusal} if the service is unknown.
   */
  CompletionStage<Void> intervene(Intervention intervention);

  /** Ends an intervention; has no effect if there is none with this key. */
  CompletionStage<Void> endIntervention(Intervention.Key key);

  /**
   * The change is in effect, but not durable yet; the message contains the reason and the remedy.
   */
  final class NotPersisted extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public NotPersisted(String message, Exception why) {
      super(message, why);
    }
  }

  /** A request that is not possible in the current state. */
  final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final boolean unknown;

    public Refusal(boolean unknown, String message) {
      super(message);
      this.unknown = unknown;
    }

    /** Whether the service or check does not exist; otherwise it is of the wrong kind. */
    public boolean unknown() {
      return unknown;
    }
  }
}
