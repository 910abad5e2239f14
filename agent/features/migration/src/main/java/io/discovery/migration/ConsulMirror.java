package io.discovery.migration;

import io.discovery.api.http.Routes;
import io.discovery.api.parts.Fault;
import io.discovery.api.parts.Feature;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.LeaderTask;
import io.discovery.backend.Leadership;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.alerts.Risk;
import io.discovery.catalog.mirror.Mirror;
import io.discovery.config.schema.FollowedValues;
import io.discovery.runtime.Scheduler;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Makes the catalog follow Consul's while this server leads. A server without {@code consul_mirror}
 * takes part, too: as the leader, it has to record that mirrored entries are no longer updated. Any
 * thread; all methods return at once.
 */
public final class ConsulMirror implements LeaderTask.Work, Feature.Running {
  private static final System.Logger LOG = System.getLogger("io.discovery.mirror");

  /** Time between two looks at whether this server still leads. */
  private static final Duration TICK = Duration.ofMillis(500);

  /** Time between two rounds that only mark or remove entries. */
  private static final Duration IDLE = Duration.ofSeconds(10);

  private final CatalogAccess catalog;
  private final Leadership leadership;
  private final String datacenter;
  private final Scheduler scheduler;
  private final LeaderTask task;
  private volatile @Nullable MirrorSettings settings;
  private volatile @Nullable MirrorTerm term;
  private volatile boolean closed;

  /** Of the thread: the term and settings of the last round, and when the next one is due, ns. */
  private long termNumber;

  private @Nullable MirrorSettings used;
  private long due;

  public ConsulMirror(
      CatalogAccess catalog, Leadership leadership, String datacenter, Scheduler scheduler) {
    this.scheduler = scheduler;
    this.catalog = catalog;
    this.leadership = leadership;
    this.datacenter = datacenter;
    task = new LeaderTask("consul-mirror", catalog, leadership, this);
  }

  @Override
  public void addTo(Routes routes) {}

  @Override
  public void use(FollowedValues values) {
    use(values.get(MirrorKeys.SETTINGS).only());
  }

  /** Sets what the files say; null if none has the key. */
  public void use(@Nullable MirrorSettings configured) {
    boolean wasConfigured = settings != null;
    settings = configured;
    if (wasConfigured || configured != null) {
      task.wake();
    }
  }

  @Override
  public void start(Feature.Serving serving) {
    awaitEntries();
  }

  /** Without the key, the thread begins only when the catalog has mirrored entries. */
  private void awaitEntries() {
    if (markers() > 0) {
      task.wake();
    } else if (!closed) {
      scheduler.after(IDLE, () -> scheduler.shared().execute(this::awaitEntries));
    }
  }

  @Override
  public Duration lead(PublishedState published) {
    try {
      tick(published);
    } catch (CompletionException e) {
      LOG.log(
          System.Logger.Level.DEBUG,
          "the mirror of Consul is not updated until the discovery servers have elected a leader",
          e);
    } catch (RuntimeException e) {
      LOG.log(
          System.Logger.Level.ERROR,
          "an unexpected error interrupted the update of the mirror of Consul; the leader will try"
              + " again",
          e);
      return IDLE;
    }
    return settings == null && term == null && termNumber == published.term() ? IDLE : TICK;
  }

  @Override
  public void follow() {
    term = null;
  }

  @SuppressWarnings("ReferenceEquality") // an unchanged file yields the same object
  private void tick(PublishedState published) {
    MirrorSettings configured = settings;
    if (published.snapshot().featureLevel() == 0) {
      return;
    }
    if (published.term() == termNumber && configured == used && System.nanoTime() - due < 0) {
      return;
    }
    if (published.term() != termNumber) {
      term = null;
    }
    termNumber = published.term();
    used = configured;
    boolean follows = configured != null && configured.enabled();
    due =
        System.nanoTime()
            + (configured != null && follows ? configured.interval() : IDLE).toNanos();
    if (!follows && term == null && markers() == 0) {
      return;
    }
    MirrorTerm current = term;
    if (current == null) {
      // Only then are all entries of earlier terms applied.
      var _ = leadership.confirmed(published).toCompletableFuture().join();
      current = new MirrorTerm(catalog, datacenter, () -> lasts(published.term()));
      term = current;
    }
    if (configured != null || markers() > 0) {
      current.round(configured);
    }
    if (!follows && markers() == 0) {
      term = null;
    }
  }

  private int markers() {
    return Mirror.summary(catalog.published().snapshot().registry()).markers();
  }

  private boolean lasts(long number) {
    PublishedState now = catalog.published();
    return !closed && leadership.leads(now) && now.term() == number;
  }

  @Override
  public List<Fault> faults() {
    MirrorTerm current = term;
    MirrorSettings configured = settings;
    boolean outdated =
        current != null
            && configured != null
            && configured.enabled()
            && System.currentTimeMillis() - current.updatedAt()
                > configured.interval().plus(Fault.USUAL_DELAY).toMillis();
    return List.of(
        Fault.of(
            Risk.MIRROR,
            Duration.ZERO,
            outdated,
            "Changes in Consul do not arrive here. The log of this server shows the cause. If"
                + " Consul was shut down for good, disable consul_mirror."));
  }

  @Override
  public void collect(MetricValues values) {
    MirrorTerm current = term;
    if (current != null) {
      values.add(
          Metric.MIRROR_AGE, Math.max(0, System.currentTimeMillis() - current.updatedAt()) / 1e3);
      values.add(
          Metric.MIRROR_INSTANCES,
          Mirror.summary(catalog.published().snapshot().registry()).instances());
    }
  }

  @Override
  public void close() {
    closed = true;
    task.close();
  }
}
