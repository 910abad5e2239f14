package io.discovery.agent;

import io.discovery.api.parts.Feature;
import io.discovery.catalog.Parts;
import io.discovery.config.keys.CoreKeys;
import io.discovery.config.schema.ConfigSchema;
import io.discovery.config.schema.FollowedValues;
import io.discovery.datacenters.DatacenterKeys;
import io.discovery.doctor.DoctorFeature;
import io.discovery.expected.ExpectedFeature;
import io.discovery.external.ExternalFeature;
import io.discovery.fleet.FleetFeature;
import io.discovery.git.GitFeature;
import io.discovery.inventory.InventoryFeature;
import io.discovery.migration.MigrationFeature;
import io.discovery.notify.NotifyFeature;
import io.discovery.queries.QueriesFeature;
import io.discovery.reservations.ReservationsFeature;
import io.discovery.rolling.RollingFeature;
import io.discovery.runtime.Scheduler;
import io.discovery.snapshots.SnapshotsFeature;
import io.discovery.templates.TemplatesFeature;
import io.discovery.timeline.TimelineFeature;
import io.discovery.watches.WatchesFeature;
import io.discovery.web.WebFeature;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The list of features, and the features of one run of an agent. */
public final class Features {
  /**
   * A new feature needs a line here and its module in the POMs. The replicated parts of the
   * features follow a command in this order. {@code datacenters} is not listed: the backends create
   * it, because they need it before any feature is opened.
   */
  public static final List<Feature> ALL =
      List.of(
          new DoctorFeature(),
          new ExpectedFeature(),
          new ExternalFeature(),
          new FleetFeature(),
          new GitFeature(),
          new InventoryFeature(),
          new MigrationFeature(),
          new NotifyFeature(),
          new QueriesFeature(),
          new ReservationsFeature(),
          new RollingFeature(),
          new SnapshotsFeature(),
          new TemplatesFeature(),
          new TimelineFeature(NotifyFeature::isConfigured),
          new WatchesFeature(),
          new WebFeature());

  /** Many times a write takes. An agent without servers must stop all the same. */
  private static final Duration STOPPING = Duration.ofSeconds(2);

  private final List<Feature> features;
  private final ConfigSchema schema;
  private final List<Feature.Running> running = new ArrayList<>();
  private @Nullable FollowedValues values;

  Features(List<Feature> features, ConfigSchema schema) {
    this.features = features;
    this.schema = schema;
  }

  /** The keys of an agent with these features. */
  static ConfigSchema schema(List<Feature> features) {
    return CoreKeys.with(
        Stream.concat(
                Stream.of(DatacenterKeys.SECTION),
                features.stream().flatMap(each -> each.sections().stream()))
            .toList());
  }

  ConfigSchema schema() {
    return schema;
  }

  /** The replicated parts of a server with these features. */
  public static Parts parts(List<Feature> features) {
    return Parts.of(features.stream().flatMap(each -> each.parts().stream()).toList());
  }

  Parts parts() {
    return parts(features);
  }

  /** Passes the followed keys on. The files are read before the features can be opened. */
  synchronized void use(FollowedValues changed) {
    values = changed;
    running.forEach(each -> each.use(changed));
  }

  /** Whether the node must stay in the catalog when a signal stops the agent. */
  synchronized boolean needNode() {
    return running.stream().anyMatch(Feature.Running::needsNode);
  }

  /** Completes when all features are ready for the agent to stop after a signal, or are late. */
  CompletableFuture<?> stopping() {
    return briefly(Feature.Running::stopping);
  }

  /** The same before the agent leaves permanently. */
  CompletableFuture<?> leaving() {
    return briefly(Feature.Running::leaving);
  }

  private synchronized CompletableFuture<?> briefly(
      Function<Feature.Running, CompletionStage<?>> notice) {
    CompletableFuture<?> all =
        CompletableFuture.allOf(
            running.stream()
                .map(each -> notice.apply(each).toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new));
    CompletableFuture<Boolean> over = new CompletableFuture<>();
    Scheduler.Timer timer = Scheduler.SYSTEM.after(STOPPING, () -> over.complete(false));
    var _ = all.whenComplete((_, _) -> over.complete(true));
    return over.whenComplete((_, _) -> timer.cancel());
  }

  synchronized List<Feature.Running> open(Feature.Host host, ShutdownStack parts)
      throws IOException {
    for (Feature feature : features) {
      Feature.Running opened = feature.open(host);
      parts.started(opened::close);
      host.parts().metrics().add(opened);
      running.add(opened);
    }
    if (values != null) {
      use(values);
    }
    return List.copyOf(running);
  }
}
