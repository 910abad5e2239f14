package io.discovery.agent.routes;

import io.discovery.agent.AgentSchema;
import io.discovery.agent.Features;
import io.discovery.api.RunningApi;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Feature;
import io.discovery.backend.access.AccessConfig;
import io.discovery.checks.CheckRunners;
import io.discovery.config.AgentOptions;
import io.discovery.config.ConfigReader;
import io.discovery.config.schema.ConfigException;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;

/** Starts the API with the routes of all features, as a client agent has them. */
final class WholeApi {
  private WholeApi() {}

  static RunningApi start(AccessConfig access) {
    RunningApi api = new RunningApi(access, WholeApi::open);
    Features.ALL.forEach(each -> api.catalog.add(each.parts()));
    return api;
  }

  private static List<Feature.Running> open(AgentParts parts, Vertx vertx) {
    AgentOptions options = new AgentOptions();
    options.dev = true;
    Path none = Path.of("/nonexistent");
    try {
      Feature.Host host =
          new Feature.Host(
              ConfigReader.read(AgentSchema.ALL, options),
              none,
              parts,
              null,
              vertx,
              new CheckRunners(vertx, none, "consul", "127.0.0.1"));
      return Features.ALL.stream().map(each -> each.open(host)).toList();
    } catch (ConfigException e) {
      throw new AssertionError(e);
    }
  }
}
