package io.discovery.fleet;

import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Feature;
import io.discovery.api.parts.OwnApi;
import io.discovery.catalog.Part;
import io.discovery.fleet.part.FleetPart;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Configuration versions and consumers, in an agent. */
public final class FleetFeature implements Feature {
  @Override
  public Map<String, Class<?>> verbs() {
    return Map.of("fleet", FleetCommand.class, "consumers", ConsumersCommand.class);
  }

  @Override
  public List<Part<?>> parts() {
    return List.of(new FleetPart());
  }

  @Override
  public Running open(Host host) {
    return new OnAgent(host.parts(), host.data(), Scheduler.SYSTEM);
  }

  private static final class OnAgent implements Running {
    private final AgentParts agent;
    private final Scheduler scheduler;
    private final CompletableFuture<OwnApi> api = new CompletableFuture<>();
    private final Reporter reporter;
    private final Loop loop;

    OnAgent(AgentParts agent, Path data, Scheduler scheduler) {
      this.agent = agent;
      this.scheduler = scheduler;
      reporter = new Reporter(agent, agent.settings().puppetState(), data, agent.catalog()::submit);
      loop = scheduler.loop("fleet", () -> reporter.step(scheduler.nanos(), scheduler.millis()));
    }

    @Override
    public void addTo(Routes routes) {
      new VersionsEndpoint(agent, scheduler).addTo(routes);
      new ConsumersEndpoint(agent, api, scheduler).addTo(routes);
    }

    @Override
    public void start(Serving serving) {
      api.complete(new OwnApi(serving.api(), agent.node()));
      loop.wakeWithin(Reporter.INTERVAL);
    }

    @Override
    public CompletionStage<?> stopping() {
      CompletionStage<?> sent = reporter.finish();
      loop.wake();
      return sent;
    }

    @Override
    public CompletionStage<?> leaving() {
      return stopping();
    }

    @Override
    public void close() {
      loop.close();
    }
  }
}
