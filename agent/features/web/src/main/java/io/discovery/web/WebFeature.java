package io.discovery.web;

import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Feature;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import io.vertx.core.Context;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The web page, {@code discovery status}, and the endpoints that only they need. */
public final class WebFeature implements Feature {

  /** Delay of the first recording, ms, so that it does not slow down the start. */
  private static final long RECORD_AFTER_MILLIS = 10_000;

  @Override
  public Map<String, Class<?>> verbs() {
    return Map.of("status", StatusCommand.class);
  }

  @Override
  public Running open(Host host) {
    return new Page(host.parts());
  }

  static final class Page implements Running {
    private final AgentParts agent;
    private final HistoryRecorder recorder;
    private volatile @Nullable Serving serving;

    Page(AgentParts agent) {
      this.agent = agent;
      recorder =
          new HistoryRecorder(
              agent.catalog(), System::currentTimeMillis, this::httpReads, this::dnsAnswers);
    }

    @Override
    public void addTo(Routes routes) {
      AgentParts.Page page = agent.settings().page();
      new PageFiles(page.enabled()).addTo(routes);
      new CallerEndpoint(agent).addTo(routes);
      new OverviewEndpoints(agent, recorder, page.onlyPassing()).addTo(routes);
      new RemoteInterventions(agent).addTo(routes);
      new LastKeyChange(agent).addTo(routes);
    }

    @Override
    public void start(Serving listeners) {
      serving = listeners;
      if (agent.info().identity().server()) {
        Context loop = listeners.loop();
        loop.runOnContext(
            _ -> loop.owner().setTimer(RECORD_AFTER_MILLIS, _ -> recorder.start(loop)));
      }
    }

    private long httpReads() {
      Serving now = serving;
      return now == null ? 0 : now.httpReads().getAsLong();
    }

    private long dnsAnswers() {
      MetricValues values = new MetricValues();
      Serving now = serving;
      if (now != null) {
        now.dns().collect(values);
      }
      return values.of(Metric.DNS_ANSWERS).stream().mapToLong(each -> (long) each.value()).sum();
    }
  }
}
