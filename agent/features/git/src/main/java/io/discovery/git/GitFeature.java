package io.discovery.git;

import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Fault;
import io.discovery.api.parts.Feature;
import io.discovery.catalog.Part;
import io.discovery.config.schema.ConfigSection;
import io.discovery.config.schema.FollowedValues;
import io.discovery.git.part.GitPart;
import io.discovery.telemetry.metrics.MetricValues;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Keys from Git, in an agent. A client agent has only the routes, which it forwards. */
public final class GitFeature implements Feature {
  @Override
  public List<ConfigSection> sections() {
    return List.of(GitKeys.SECTION);
  }

  @Override
  public Map<String, Class<?>> verbs() {
    return Map.of("git", GitCommand.class);
  }

  @Override
  public List<Part<?>> parts() {
    return List.of(new GitPart());
  }

  @Override
  public Running open(Host host) {
    AgentParts agent = host.parts();
    Server server = host.server();
    if (server == null) {
      return new GitEndpoints(agent, null)::addTo;
    }
    Path clones = host.data().resolve("git");
    return new OnServer(
        agent, new GitSync(agent.catalog(), server.leadership(), new GitLibrary(), clones));
  }

  private record OnServer(AgentParts agent, GitSync git) implements Running {
    @Override
    public void addTo(Routes routes) {
      new GitEndpoints(agent, git).addTo(routes);
    }

    @Override
    public void use(FollowedValues values) {
      git.use(values.get(GitKeys.SOURCES).all());
    }

    /** The findings of all sources belong to the servers' service; those of one to its name. */
    @Override
    public void explain(HttpExchange exchange, String service, BiConsumer<String, String> note) {
      // The problem of a source may quote a value.
      if (exchange.request().isReadOnly() || exchange.request().isFromRemoteAgent()) {
        return;
      }
      for (GitStatus source : git.status()) {
        if (agent.explainer().isServerService(service) || source.name().equalsIgnoreCase(service)) {
          source
              .findings()
              .forEach(each -> note.accept(each, "\"discovery git status\" shows all Git sources"));
        }
      }
    }

    @Override
    public List<Fault> faults() {
      return GitStatus.faults(git.status());
    }

    @Override
    public void collect(MetricValues values) {
      git.collect(values);
    }

    @Override
    public void close() {
      git.close();
    }
  }
}
