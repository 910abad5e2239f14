package io.discovery.templates;

import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.Feature;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.catalog.registry.InstanceKey;
import io.discovery.config.schema.ConfigSection;
import io.discovery.config.schema.FollowedValues;
import io.discovery.os.Resolver;
import io.discovery.runtime.Scheduler;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Templates, in an agent. One that has never had a template runs nothing for them. */
public final class TemplatesFeature implements Feature {
  @Override
  public List<ConfigSection> sections() {
    return List.of(TemplateKeys.SECTION);
  }

  @Override
  public Map<String, Class<?>> verbs() {
    return Map.of("template", TemplateCommand.class);
  }

  @Override
  public Running open(Host host) {
    return new OnAgent(host);
  }

  private static final class OnAgent implements Running {
    private final Host host;
    private @Nullable List<Template> declared;
    private @Nullable RequestForwarder api;
    private volatile @Nullable TemplateLoop loop;

    OnAgent(Host host) {
      this.host = host;
    }

    @Override
    public void addTo(Routes routes) {
      new DataEndpoint(host.parts()).addTo(routes);
      routes
          .at("/v1/agent/", Route.Scope.AGENT)
          .get(
              "templates",
              Permission.DIAGNOSTICS,
              it -> it.json(states()),
              "This agent's templates and their problems.");
      new PoolEndpoints(host.parts(), this::poolsWith).addTo(routes);
    }

    private List<String> poolsWith(String datacenter, List<InstanceKey> instances) {
      TemplateLoop running = loop;
      return running == null ? List.of() : running.poolsWith(datacenter, instances);
    }

    @Override
    public synchronized void use(FollowedValues values) {
      declared = values.get(TemplateKeys.TEMPLATES).all();
      update();
    }

    @Override
    public synchronized void start(Serving serving) {
      api = serving.api();
      update();
    }

    private void update() {
      if (declared == null || api == null) {
        return;
      }
      TemplateLoop running = loop;
      if (running == null) {
        Helper helper =
            new Helper(
                Path.of(host.config().get(TemplateKeys.RENDERED_DIR)),
                Path.of(host.config().get(TemplateKeys.STATE_DIR)),
                Path.of(host.config().get(TemplateKeys.SOCKET)));
        // The last template may have been removed while the agent was down.
        if (declared.isEmpty()
            && !host.parts().local().view().services().containsKey(TemplateCheck.SERVICE)) {
          return;
        }
        running =
            new TemplateLoop(
                host.parts(),
                api,
                helper,
                new Resolver("template-names")::resolve,
                Scheduler.SYSTEM);
        loop = running;
      }
      running.use(declared);
    }

    private List<Follower.State> states() {
      TemplateLoop running = loop;
      return running == null ? List.of() : running.states();
    }

    @Override
    public void explain(HttpExchange exchange, String service, BiConsumer<String, String> note) {
      if (states().isEmpty() || !exchange.showsLocal(TemplateCheck.SERVICE)) {
        return;
      }
      for (Follower.State each : states()) {
        if (each.services().stream().anyMatch(service::equalsIgnoreCase)) {
          if (!each.problem().isEmpty()) {
            note.accept(
                each.path() + " is stuck: " + each.problem(),
                "the last good file stays in place until the problem is fixed");
          }
          each.omitted()
              .forEach(why -> note.accept(each.path() + ": " + why, "correct its definition"));
        }
      }
    }

    @Override
    public void collect(MetricValues values) {
      states().forEach(it -> values.add(Metric.TEMPLATE_STUCK, !it.problem().isEmpty(), it.path()));
    }

    @Override
    public void close() {
      TemplateLoop running = loop;
      if (running != null) {
        running.close();
      }
    }
  }
}
