package io.discovery.api.parts;

import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.backend.AppliedEntries;
import io.discovery.backend.EarlierStates;
import io.discovery.backend.Leadership;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.catalog.Part;
import io.discovery.checks.CheckRunners;
import io.discovery.config.AgentConfig;
import io.discovery.config.schema.ConfigSection;
import io.discovery.config.schema.FollowedValues;
import io.discovery.localstate.explanation.Explanation;
import io.discovery.telemetry.metrics.FeatureMetric;
import io.discovery.telemetry.metrics.MetricValues;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A part of the product that has one folder below {@code agent/features}, with its keys, routes,
 * tasks, verbs and metrics. The module {@code agent} lists the features.
 */
public interface Feature {
  /** Its keys of the configuration. */
  default List<ConfigSection> sections() {
    return List.of();
  }

  /** Its verbs by name: subclasses of {@code io.discovery.command.Verb}. No agent calls this. */
  default Map<String, Class<?>> verbs() {
    return Map.of();
  }

  /** The metrics that it declares itself; {@link Running#collect} adds their values. */
  default List<FeatureMetric> metrics() {
    return List.of();
  }

  /** Its replicated state. Every server has it, whether the feature is used or not. */
  default List<Part<?>> parts() {
    return List.of();
  }

  /** Creates the feature for one run of an agent. It does nothing before it is used or started. */
  Running open(Host host);

  /**
   * The agent that a feature runs in.
   *
   * @param data the data directory
   * @param server null on a client agent
   */
  record Host(
      AgentConfig config,
      Path data,
      AgentParts parts,
      @Nullable Server server,
      Vertx vertx,
      CheckRunners runners) {}

  /**
   * What only a server knows.
   *
   * @param isFirstReachable whether no server that it can reach has a lower address
   * @param isStalled whether it leads, but commits nothing; for one thread
   * @param applied for the timeline alone
   * @param earlier for the snapshots alone
   */
  record Server(
      Leadership leadership,
      BooleanSupplier isFirstReachable,
      BooleanSupplier isStalled,
      AppliedEntries applied,
      EarlierStates earlier) {}

  /**
   * The listeners of the agent.
   *
   * @param api answers requests in the agent's own name
   * @param loop the event loop of all handlers, on which {@code httpReads} counts GET requests
   * @param dns the metrics of DNS
   */
  record Serving(
      RequestForwarder api, Context loop, LongSupplier httpReads, MetricValues.Source dns) {}

  /**
   * A feature in an agent. Besides its routes, it implements the methods that it needs; none may
   * block.
   */
  interface Running extends Endpoints, MetricValues.Source, AutoCloseable {

    /** Takes the keys that are followed in the files: at the start, and after each change. */
    default void use(FollowedValues values) {}

    /** Called once the agent answers requests. */
    default void start(Serving serving) {}

    /** Adds notes, each with a remedy, to the explanation of a service for that client. */
    default void explain(HttpExchange exchange, String service, BiConsumer<String, String> note) {}

    /**
     * Adds the notes that a client agent must get from a server. The result completes soon and
     * normally, even if no server answers.
     */
    default CompletionStage<?> explainFromServers(
        HttpExchange exchange, String service, BiConsumer<String, String> note) {
      return CompletableFuture.completedFuture(null);
    }

    /** One result for each of its risks, except those about which it knows nothing yet. */
    default List<Fault> faults() {
      return List.of();
    }

    /** Adds instances that the registry lacks to an explanation. Completes soon and normally. */
    default CompletionStage<Explanation> addInstances(Explanation found) {
      return CompletableFuture.completedFuture(found);
    }

    /** Called before the agent leaves permanently, which waits briefly for the result. */
    default CompletionStage<?> leaving() {
      return CompletableFuture.completedFuture(null);
    }

    /** Whether the node must stay in the catalog when a signal stops the agent. */
    default boolean needsNode() {
      return false;
    }

    /** Called before a signal stops the agent, which waits briefly for the result. */
    default CompletionStage<?> stopping() {
      return CompletableFuture.completedFuture(null);
    }

    @Override
    default void collect(MetricValues values) {}

    @Override
    default void close() {}
  }
}
